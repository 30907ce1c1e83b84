package io.synod.security;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;

/**
 * The time in which a certificate is valid.
 *
 * @param what names the certificate in messages
 */
record Validity(String what, Instant start, Instant end) {
  static final Duration RENEWAL = Duration.ofDays(30);
  /** Scripts and cert-manager renew certificates before the last quarter of their time. */
  private static final int LAST_PART = 4;

  static Validity of(String what, X509Certificate certificate) {
    return new Validity(
        what, certificate.getNotBefore().toInstant(), certificate.getNotAfter().toInstant());
  }

  boolean hasEnded(Instant now) {
    return now.isAfter(end);
  }

  boolean contains(Instant now) {
    return !now.isBefore(start) && !hasEnded(now);
  }

  /** Whether it should have been renewed by now. */
  boolean isOverdue(Instant now) {
    Duration left = Duration.between(now, end);
    return left.compareTo(RENEWAL) < 0
        && left.multipliedBy(LAST_PART).compareTo(Duration.between(start, end)) < 0;
  }

  String describe(Instant now) {
    return what + (now.isBefore(start) ? " is not valid before " + start
        : hasEnded(now) ? " has expired at " + end : " is valid until " + end);
  }
}
