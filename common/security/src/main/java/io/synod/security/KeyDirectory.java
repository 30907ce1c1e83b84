package io.synod.security;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The files in use from a directory with keys, or from another {@link KeySource}. Changed files
 * replace them only if others would accept the new certificate. Thread-safe.
 */
public final class KeyDirectory {
  private static final SafeLog LOG = SafeLog.of(Keys.class);
  private static final Duration REMINDER = Duration.ofDays(1);

  private final KeySource source;
  private final Optional<Identity> owner;
  private final Clock clock;
  private final boolean logs;
  private volatile KeyFiles files;
  /** Why the present files are not those in use. */
  private volatile Optional<String> refusal = Optional.empty();
  private Instant nextReminder = Instant.MIN;

  /**
   * Reads the files. The message of the exception says which one is missing or wrong.
   *
   * @param owner whom later certificates must name
   * @param logs whether changes, wrong files and the coming end are logged
   */
  public KeyDirectory(Path directory, Optional<Identity> owner, Clock clock, boolean logs)
      throws IOException {
    this(new KeySource.Directory(directory), owner, clock, logs);
  }

  KeyDirectory(KeySource source, Optional<Identity> owner, Clock clock, boolean logs)
      throws IOException {
    this.source = source;
    this.owner = owner;
    this.clock = clock;
    this.logs = logs;
    try {
      this.files = source.changes(Optional.empty()).orElseThrow();
    } catch (IOException e) {
      throw new IOException("cannot use the keys in " + source + ": " + e.getMessage(), e);
    }
  }

  /** The files in use; does not block. */
  KeyFiles files() {
    return files;
  }

  /** Reads the files again. */
  public synchronized void refresh() {
    Optional<String> before = refusal;
    try {
      refusal = source.changes(Optional.of(files)).flatMap(this::replaceBy);
    } catch (IOException | RuntimeException e) { // also of an application's trust manager
      refusal = Optional.of(String.valueOf(e.getMessage()));
    }
    if (logs) {
      refusal.filter(now -> !refusal.equals(before)).map(this::goesOn).ifPresent(LOG::warn);
      remind();
    }
  }

  /** Returns why the files in use remain, if they do. */
  private Optional<String> replaceBy(KeyFiles next) {
    Instant now = clock.instant();
    // Operators can still change the authorities beside a certificate that has ended.
    Optional<String> flaw = next.hasCertificateOf(files) ? Optional.empty()
        : foreign(next).or(() -> next.validities().stream().filter(one -> !one.contains(now))
            .findFirst().map(one -> one.describe(now)))
            .or(() -> files.hasAuthority() ? next.distrust() : Optional.empty());
    if (flaw.isEmpty()) {
      files = next;
      nextReminder = Instant.MIN;
      if (logs) {
        LOG.info("uses the changed certificates in {}", source);
      }
    }
    return flaw;
  }

  private Optional<String> foreign(KeyFiles some) {
    return owner.filter(own -> !some.identities().contains(own)).map(own ->
        "the certificate in " + source + " is not that of " + own.name() + ": it has no name "
            + own.uri());
  }

  /**
   * Why the owner must not start with these files. A certificate that is not valid yet is no
   * reason, because the clock of a machine that has just started may be wrong.
   */
  Optional<String> validationError() {
    Instant now = clock.instant();
    return foreign(files).or(() -> files.validities().stream().filter(one -> one.hasEnded(now))
        .findFirst().map(one -> renewal(one, now)));
  }

  private void remind() {
    Instant now = clock.instant();
    Validity first = files.firstToEnd();
    if (now.isAfter(nextReminder) && now.isAfter(first.end().minus(Validity.RENEWAL))) {
      nextReminder = now.plus(REMINDER);
      LOG.warn(renewal(first, now));
    }
  }

  /** When the certificate in use ends, or an authority of it if that is earlier. Does not block. */
  public Instant end() {
    return files.firstToEnd().end();
  }

  /** What an operator must correct, as of the last {@link #refresh}. Does not block. */
  public Optional<String> warning() {
    Instant now = clock.instant();
    Optional<String> time = Optional.of(files.firstToEnd())
        .filter(first -> first.isOverdue(now) || !first.contains(now))
        .map(first -> renewal(first, now));
    return refusal.map(why -> goesOn(why) + time.map(". Also: "::concat).orElse(""))
        .or(() -> time);
  }

  private String goesOn(String reason) {
    return "goes on with the earlier certificates of " + source + ": " + reason;
  }

  private String renewal(Validity validity, Instant now) {
    return "in " + source + ", " + validity.describe(now) + ". New connections need a valid"
        + " one: check the clock, or renew it with 'synod keys' (docs/security.md)";
  }
}
