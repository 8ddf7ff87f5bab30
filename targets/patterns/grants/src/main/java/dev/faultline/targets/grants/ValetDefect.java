package dev.faultline.targets.grants;

import java.util.Arrays;

/** The points at which broken variants of valet keys differ from the correct one, each at one. */
enum ValetDefect {
  NONE("correct", "all fields are signed and checked"),

  UNSIGNED_EXPIRY("valet-unsigned-expiry", "the signature does not cover a key's expiry") {
    @Override
    boolean signs(String field) {
      return !field.equals("expires");
    }
  },

  PREFIX_SCOPE("valet-prefix-scope", "a key for /files/1 also opens /files/12") {
    @Override
    boolean covers(String scope, String resource) {
      return resource.startsWith(scope);
    }
  },

  CHECK_THEN_SET("valet-check-then-set", "a one-time key is marked as spent after the transfer") {
    @Override
    boolean spendsAtCheck() {
      return false;
    }
  },

  NO_SKEW_MARGIN("valet-no-skew-margin", "the verifier allows for no difference between clocks") {
    @Override
    long margin(long skew) {
      return 0;
    }
  },

  RETIRED_KEY("valet-retired-key", "the verifier keeps signing keys that were retired") {
    @Override
    boolean evicts(long generation, long retired) {
      return false;
    }
  };

  private final String variant;
  private final String summary;

  ValetDefect(String variant, String summary) {
    this.variant = variant;
    this.summary = summary;
  }

  static ValetDefect of(String variant) {
    return Arrays.stream(values())
        .filter(d -> d.variant.equals(variant))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "'" + variant + "' is no variant of valet keys; leave --workload out"));
  }

  String variant() {
    return variant;
  }

  String summary() {
    return summary;
  }

  /** Issuer and verifier: whether the signature covers a field of the token. */
  boolean signs(String field) {
    return true;
  }

  /** Verifier: whether a resource is that of the key, or lies below it. */
  boolean covers(String scope, String resource) {
    return (resource + "/").startsWith(scope.endsWith("/") ? scope : scope + "/");
  }

  /** Verifier: whether a one-time key is checked and marked in one step. */
  boolean spendsAtCheck() {
    return true;
  }

  /** Verifier: by how much it widens a lifetime at each end, given the allowed skew. */
  long margin(long skew) {
    return skew;
  }

  /** Verifier: whether it drops a signing key when those up to a generation are retired. */
  boolean evicts(long generation, long retired) {
    return generation <= retired;
  }
}
