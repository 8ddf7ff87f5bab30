package dev.faultline.proxy;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/**
 * What some servers send before they have read anything. It does not show that a request has
 * arrived, so a probe looks for what follows it.
 */
final class Greeting {
  private static final int HEAD = 6;

  private Greeting() {}

  /** Waits for the first byte of an answer; false if the stream ends before. */
  static boolean awaitAnswer(InputStream from) throws IOException {
    InputStream in = new BufferedInputStream(from);
    // A single read, since an answer may be shorter than the head.
    byte[] head = new byte[HEAD];
    int length = in.read(head);
    if (length < HEAD) {
      return length > 0;
    }
    if (new String(head, StandardCharsets.US_ASCII).equals("INFO {")) {
      // NATS sends a line.
      int next = 0;
      while (next >= 0 && next != '\n') {
        next = in.read();
      }
      return in.read() >= 0;
    }
    if (head[0] != 0 && head[1] == 0 && head[2] == 0 && head[3] == 0 && head[4] == 10) {
      // MySQL sends packet 0 of protocol 10. Its length does not count the four bytes of the
      // header.
      in.skipNBytes(4L + Byte.toUnsignedInt(head[0]) - HEAD);
      return in.read() >= 0;
    }
    return true;
  }
}
