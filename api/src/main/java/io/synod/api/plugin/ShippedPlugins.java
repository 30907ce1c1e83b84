package io.synod.api.plugin;

import java.util.List;
import java.util.Optional;

/**
 * Finds Synod's own plugins however an application is packed and loaded. Several jars list theirs
 * in files of the same name, of which a fat jar often keeps only one.
 */
public final class ShippedPlugins {
  /** Its name was free in earlier releases, so a user's plugin with that name takes its place. */
  static final String SITES = "io.synod.quorum.SitesPlugin";
  /** Whole names, which a tool that relocates the classes changes, too. */
  public static final List<String> CLASSES = List.of(
      "io.synod.broadcast.PipelinedBroadcastPlugin",
      "io.synod.consensus.ClassicPaxosPlugin",
      "io.synod.consensus.MultiPaxosPlugin",
      "io.synod.election.fixed.FixedPlugin",
      "io.synod.election.lease.LeaseElectionPlugin",
      "io.synod.election.omega.OmegaPlugin",
      "io.synod.election.omega.LowestIdPlugin",
      "io.synod.election.omega.QuorumConnectedPlugin",
      "io.synod.election.omega.RoundTripPlugin",
      "io.synod.election.omega.UnstableProcessesPlugin",
      "io.synod.quorum.MajorityPlugin",
      "io.synod.quorum.WeightedPlugin",
      "io.synod.quorum.FlexiblePlugin",
      "io.synod.quorum.WriteAllPlugin",
      "io.synod.quorum.CheapPlugin",
      "io.synod.quorum.GridPlugin",
      "io.synod.quorum.ExplicitPlugin",
      SITES,
      "io.synod.quorum.DisklessPlugin",
      "io.synod.register.StableRegisterPlugin",
      "io.synod.register.VolatileRegisterPlugin",
      "io.synod.reconfig.log.LogReconfigPlugin",
      "io.synod.reconfig.master.MasterReconfigPlugin",
      "io.synod.storage.disk.DiskPlugin",
      "io.synod.storage.disk.SharedStoragePlugin",
      "io.synod.storage.etcd.EtcdPlugin",
      "io.synod.storage.file.FileStoragePlugin",
      "io.synod.storage.jdbc.JdbcPlugin",
      "io.synod.storage.kubernetes.KubernetesPlugin",
      "io.synod.storage.memory.MemoryStoragePlugin",
      "io.synod.storage.rocksdb.RocksStoragePlugin",
      "io.synod.storage.s3.S3Plugin",
      "io.synod.transport.local.LocalTransportPlugin",
      "io.synod.transport.netty.NettyTransportPlugin",
      "io.synod.transport.shm.ShmTransportPlugin");

  private ShippedPlugins() {}

  /**
   * Where to look for plugins on behalf of that class. The loader of the thread may also see those
   * of the application. But that of a shared pool sees no Synod, or another copy of it.
   */
  public static ClassLoader loaderFor(Class<?> user) {
    ClassLoader ofThread = Thread.currentThread().getContextClassLoader();
    return ofThread != null && type(user.getName(), ofThread).equals(Optional.of(user))
        ? ofThread : user.getClassLoader();
  }

  /** Empty if the loader lacks the artifact of that plugin. */
  static Optional<Plugin> create(String name, ClassLoader loader) {
    try {
      Optional<Class<?>> type = type(name, loader).filter(Plugin.class::isAssignableFrom);
      return type.isEmpty() ? Optional.empty()
          : Optional.of((Plugin) type.get().getConstructor().newInstance());
    } catch (ReflectiveOperationException | LinkageError e) {
      throw InstalledPlugins.cannotLoad(name, e);
    }
  }

  private static Optional<Class<?>> type(String name, ClassLoader loader) {
    try {
      return Optional.of(Class.forName(name, false, loader));
    } catch (ClassNotFoundException e) {
      return Optional.empty();
    }
  }
}
