package io.synod.runtime.node;

import io.synod.api.model.InstanceId;
import io.synod.api.storage.StorageException;
import io.synod.runtime.node.backup.NewClusterFounder;
import java.nio.file.Path;
import java.util.Map;

/**
 * The store of a node whose cluster has lost its majority forever. It is read through a temporary
 * copy, and never changed. All methods block; not for use by several threads at once.
 */
public final class StoppedNode implements AutoCloseable {
  private final NewClusterFounder founder;

  StoppedNode(NewClusterFounder founder) {
    this.founder = founder;
  }

  /** The last instance that it knows as decided. Choose the survivor with the highest one. */
  public InstanceId decided() {
    return founder.holds().decided();
  }

  /**
   * Writes the store of a new cluster with this node as its only member, as {@code synod members
   * force} does. It has all that this node has voted for, and lacks what others have decided
   * without it. It is durable on return; if this method throws, it leaves nothing. Call it once.
   *
   * @param cluster must differ from the old name, so that old members cannot join
   * @param directory must be missing or empty
   * @return the keys that this node needs from now on, with their values
   */
  public Map<String, String> forceNewCluster(String cluster, Path directory)
      throws StorageException {
    founder.found(cluster, directory);
    return founder.changedKeys(cluster, directory);
  }

  /** Deletes the temporary copy. */
  @Override
  public void close() {
    founder.close();
  }
}
