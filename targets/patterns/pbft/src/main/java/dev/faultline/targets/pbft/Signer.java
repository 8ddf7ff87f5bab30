package dev.faultline.targets.pbft;

import dev.faultline.node.Config;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Signs statements with the key of one node, verifies signatures, and computes digests. */
final class Signer {
  private static final int REMEMBERED = 512;

  private final String self;
  private final Scheme scheme;
  private final MessageDigest sha256;
  private final Encoder encoder = new Encoder();

  /** Statements that were verified lately, by signature. Certificates bring many of them again. */
  private final Map<String, Statement> verified = new LinkedHashMap<>();

  Signer(String self, Config config) {
    this.self = self;
    try {
      scheme = Scheme.of(config);
      sha256 = MessageDigest.getInstance("SHA-256");
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(self + " cannot load its keys: " + e.getMessage(), e);
    }
  }

  Statement sign(Kind kind, long view, long sequence, Object content, List<Statement> parts) {
    return sign(new Statement(kind, self, view, sequence, content, parts, ""));
  }

  /** The result verifies only if the statement names this node as its signer. */
  Statement sign(Statement draft) {
    try {
      return draft.signed(Base64.getEncoder().encodeToString(scheme.sign(encoder.unsigned(draft))));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(self + " cannot sign: " + e.getMessage(), e);
    }
  }

  /** A pre-prepare of one request, or of none. */
  Statement prePrepare(long view, long sequence, List<Statement> request) {
    return sign(Kind.PRE_PREPARE, view, sequence, digest(request), request);
  }

  /** A prepare or a commit. */
  Statement vote(Kind kind, Statement prePrepare) {
    return sign(kind, prePrepare.view(), prePrepare.sequence(), prePrepare.content(), List.of());
  }

  Statement reply(Statement request, @Nullable Object result) {
    return sign(
        Kind.REPLY, 0, request.sequence(), Arrays.asList(request.session(), result), List.of());
  }

  /** Whether its own signature is right; says nothing about those of its parts. */
  boolean verifies(Statement statement) {
    if (statement.equals(verified.get(statement.signature()))) {
      return true;
    }
    if (!hasRightSignature(statement)) {
      return false;
    }
    if (verified.size() == REMEMBERED) {
      verified.clear();
    }
    verified.put(statement.signature(), statement);
    return true;
  }

  private boolean hasRightSignature(Statement statement) {
    try {
      byte[] signature = Base64.getDecoder().decode(statement.signature());
      return scheme.verify(statement.signer(), encoder.unsigned(statement), signature);
    } catch (GeneralSecurityException | IllegalArgumentException malformed) {
      return false;
    }
  }

  String digest(List<Statement> request) {
    request.forEach(part -> sha256.update(encoder.unsigned(part)));
    return Base64.getEncoder().encodeToString(sha256.digest());
  }

  String digest(String text) {
    return Base64.getEncoder().encodeToString(sha256.digest(text.getBytes(StandardCharsets.UTF_8)));
  }
}
