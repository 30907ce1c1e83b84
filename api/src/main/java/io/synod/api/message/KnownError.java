package io.synod.api.message;

import java.util.Arrays;
import java.util.function.BiPredicate;

/**
 * The errors on which a peer or a client acts. Earlier releases send and read only a text, so each
 * text has some fixed words, which must never change. Write an error with {@link #words}, and
 * decode it with {@link #of}; no other code looks into such a text.
 */
public enum KnownError {
  /** No command of a submission was taken, because a disk is full. */
  NO_SPACE(String::endsWith, " (refused for lack of space)"),

  /** A handshake without TLS is refused. */
  TLS_REQUIRED(String::startsWith, "the node that listens requires TLS, but the caller has no"),
  /** A handshake with TLS is refused. */
  TLS_UNKNOWN(String::startsWith, "the caller uses TLS, but the node that listens has no"),
  /** Both ends use TLS, but it has failed. */
  TLS_FAILED(String::startsWith, "TLS failed: "),
  /** The ends differ in another way that a swap explains. */
  OTHER_TRANSPORT(String::endsWith, " (docs/swaps.md)"),
  /** The caller is no member, or not yet. It reports that itself, so nobody warns at first. */
  NOT_A_MEMBER(String::contains, " is no member of the cluster"),
  /** The listener knows another process with the caller's name. */
  NAME_IN_USE(String::contains, " is connected to another process named "),

  /** An admin port does not know that kind of change. */
  UNKNOWN_CHANGE(String::startsWith, "unknown kind of change '"),
  /** An admin port has no such route. */
  UNKNOWN_PATH(String::contains, "; known paths: "),
  /** A host has got a request for a replica that names no group. */
  NEEDS_GROUP(String::contains, "this is a host of many groups"),

  /** A node that is too old to send its state has taken the request for a read of the log. */
  NO_STATE_STREAM(String::startsWith, "the position is of cluster '(state 1)'"),
  /** A typed state machine cannot decode a command. */
  UNDECODABLE(String::contains, "the bytes are no "),
  /** A command has had no effect because of the leases of caches. */
  LEASED(String::equals, "clients may have cached what this command changes: submit it with"
      + " a TypedClient or a LeaseClient, which revoke their leases"),

  /** Any other text. */
  OTHER(String::contains, "");

  @SuppressWarnings("ImmutableEnumChecker") // methods of String
  private final BiPredicate<String, String> place;
  private final String words;

  KnownError(BiPredicate<String, String> place, String words) {
    this.place = place;
    this.words = words;
  }

  /** The first of these errors that the text has. */
  public static KnownError of(String text) {
    return Arrays.stream(values()).filter(error -> error.place.test(text, error.words))
        .findFirst().orElseThrow();
  }

  /** The fixed part of the text. */
  public String words() {
    return words;
  }
}
