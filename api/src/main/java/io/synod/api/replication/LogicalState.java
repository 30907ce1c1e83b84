package io.synod.api.replication;

import io.synod.api.storage.SnapshotContent;
import java.util.Objects;

/**
 * A view of the state in a form that replicas can compare. The node computes a SHA-256 hash of the
 * bytes; it does not store or send them, and nothing reads them back.
 *
 * @param version names the version of the application, and with it the form of the content: 1 to
 *     {@value #MAX_VERSION} characters. Only replicas with equal versions are compared
 * @param content writes the same bytes for equal states, and different bytes for different ones. So
 *     it writes the entries of unordered collections in a sorted order, and nothing that depends on
 *     the history of this replica, such as caches or statistics. As for a snapshot, another thread
 *     writes it while more commands are applied. If it throws, this replica is not compared
 */
public record LogicalState(String version, SnapshotContent content) {
  /** The largest length of a version, in characters. */
  public static final int MAX_VERSION = 100;

  /** Refuses a version that is empty or too long. */
  public LogicalState {
    Objects.requireNonNull(content, "content");
    if (version.isEmpty() || version.length() > MAX_VERSION) {
      throw new IllegalArgumentException(
          "a version has 1 to " + MAX_VERSION + " characters, not " + version.length());
    }
  }
}
