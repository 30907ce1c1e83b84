package io.synod.runtime.host.backup;

import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/** The groups of a cluster, through any one of its hosts. Thread-safe; all methods block. */
public interface ClusterGroups extends SavableGroups {
  /** How far the restore of a group is. */
  enum Stage {
    /** No group has that name. */
    MISSING,
    /** A group has that name, but was not made of this backup. */
    FOREIGN,
    /** It has its data, and its other replicas are being made. */
    COPYING,
    COMPLETE
  }

  /**
   * Waits for a running restore of that backup into the group, and deletes what an interrupted one
   * has left.
   */
  Stage settle(String group, int backup) throws IOException;

  /** Creates a group from its backup. Returns a warning if it could not get its former shape. */
  Optional<String> restore(Restoration group, InputStream content) throws IOException;
}
