package dev.faultline.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;

/**
 * Writes files that are there whole or, if this process dies or the disk is full, as they were
 * before.
 */
public final class WholeFile {
  /** Ends the name of a file that is being written; a dot begins it. */
  public static final String PART = ".part";

  private WholeFile() {}

  /**
   * Writes a file, in place of a regular file of that name. A link or a directory is left alone.
   *
   * @throws EnvironmentException if it cannot be written
   */
  public static void write(Path file, String text) {
    write(file, text, "", false);
  }

  /**
   * The same for a file that processes of several machines may write at once, and that has to
   * outlast a crash of the machine. The last one to write it wins.
   */
  public static void writeShared(Path file, String text) {
    write(file, text, "." + Long.toHexString(new SecureRandom().nextLong()), true);
  }

  private static void write(Path file, String text, String writer, boolean durable) {
    if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)
        && !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
      throw new EnvironmentException(
          file + ": not written, since a link or a directory has that name; move it elsewhere");
    }
    Path part = file.resolveSibling("." + file.getFileName() + writer + PART);
    try {
      put(part, text, durable);
      Files.move(part, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException e) {
      throw IoErrors.about(file, "not written", e);
    }
  }

  private static void put(Path part, String text, boolean durable) throws IOException {
    boolean whole = false;
    try {
      Files.writeString(
          part,
          text,
          StandardOpenOption.CREATE,
          StandardOpenOption.TRUNCATE_EXISTING,
          durable ? StandardOpenOption.SYNC : StandardOpenOption.WRITE,
          LinkOption.NOFOLLOW_LINKS);
      whole = true;
    } finally {
      if (!whole && Files.isRegularFile(part, LinkOption.NOFOLLOW_LINKS)) {
        Files.deleteIfExists(part);
      }
    }
  }
}
