package io.synod.runtime.node.backup;

import io.synod.api.membership.Seat;
import io.synod.api.model.Authority;
import io.synod.api.model.Configuration;
import io.synod.api.model.Incarnation;
import io.synod.api.model.KnownConfigurations;
import io.synod.api.model.Member;
import io.synod.api.model.Role;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Slot;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import io.synod.files.OsDisk;
import io.synod.node.SurvivorState;
import io.synod.quorum.MajorityPlugin;
import io.synod.reconfig.ChangeSettings;
import io.synod.reconfig.master.MasterSettings;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.config.RuntimeSettings;
import io.synod.runtime.node.MasterKeyCheck;
import io.synod.runtime.node.io.ReadOnlyEnvironment;
import io.synod.runtime.node.snapshot.SnapshotThread;
import io.synod.runtime.store.NewDirectory;
import io.synod.runtime.store.ScratchCopy;
import io.synod.runtime.wiring.AssembledNode;
import io.synod.runtime.wiring.NodeAssembly;
import io.synod.serving.snapshot.StatePlace;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Makes a new cluster of one member from the store of a node that survived when the majority of
 * its cluster was lost. Also shows what the store holds. The node must not be running. The old
 * store is only read, through a temporary copy; the new one gets a new directory. All methods
 * block; not for use by several threads at once.
 *
 * <p>The new cluster has another name. So if a member of the old cluster comes back, both sides
 * refuse the connection: it can neither vote nor send its data. What the other members had decided
 * without the survivor is lost.
 */
public final class NewClusterFounder implements AutoCloseable {
  private final NodeConfig config;
  private final ScratchCopy copy;
  private final ReadOnlyEnvironment environment;
  private final AssembledNode assembled;
  private final SurvivorState survivorState;
  private final SurvivorState.Found found;

  private NewClusterFounder(NodeConfig config, ScratchCopy copy, ReadOnlyEnvironment environment,
      AssembledNode assembled)
      throws StorageException {
    this.config = config;
    this.copy = copy;
    this.environment = environment;
    this.assembled = assembled;
    this.survivorState = new SurvivorState(assembled.layers());
    SurvivorReplay.run(
        survivorState, config, environment.machine(), assembled.storage(), config.data());
    this.found = survivorState.replay();
    refuseUnlessKeepsState();
    if (survivorState.isOutvoted() && !config.get(RuntimeSettings.RECOVER_OUTVOTED)) {
      throw new StorageException("nothing was written, because the state in " + config.data()
          + " differed from that of a majority: use another survivor, or a backup. To use this"
          + " state all the same, set " + RuntimeSettings.RECOVER_OUTVOTED.key() + "=true");
    }
  }

  /**
   * Opens the store that the configuration names, and reads all of it.
   *
   * @param machine a new state machine of the kind that the cluster replicates
   * @throws StorageException if there is no store, if its node is running, if it is damaged, or if
   *     the node was not a member that keeps the state machine
   */
  public static NewClusterFounder open(NodeConfig config, StateMachine machine)
      throws StorageException {
    return open(NodeAssembly.of(config), machine);
  }

  /** The same with the plugins and bindings of an application. */
  public static NewClusterFounder open(NodeAssembly assembly, StateMachine machine)
      throws StorageException {
    NodeConfig config = assembly.config();
    Plugins.StoragePlugin storage = config.module(Slot.STORAGE, Plugins.StoragePlugin.class);
    if (!storage.durable()) {
      throw new StorageException(
          storage.name() + " storage does not survive a process: there is no data of "
              + config.node());
    }
    if (!Files.isDirectory(config.data())) {
      throw new StorageException("there is no store in " + config.data());
    }
    ScratchCopy copy = ScratchCopy.of(new OsDisk(), storage, config.data());
    ReadOnlyEnvironment environment = new ReadOnlyEnvironment(machine, NewClusterFounder::verified);
    AssembledNode assembled = null;
    try {
      assembled = assembly.with(NewStore.at(config, copy.directory())).compose(environment);
      if (assembled.storage().fresh()) {
        throw new StorageException("there is no store in " + config.data());
      }
      return new NewClusterFounder(config, copy, environment, assembled);
    } catch (StorageException e) {
      close(copy, environment, assembled);
      throw copy.aboutOriginal(e);
    } catch (RuntimeException | Error e) {
      close(copy, environment, assembled);
      throw e;
    }
  }

  /** The new cluster will have no other copy of these files. */
  static StatePlace verified(StateMachine machine, Storage storage)
      throws StorageException {
    StatePlace place = SnapshotThread.placeOf(machine, storage);
    place.verify();
    return place;
  }

  private void refuseUnlessKeepsState() throws StorageException {
    Configuration active = lost();
    if (!active.learners().contains(config.node())) {
      String why = active.isAuxiliary(config.node())
          ? " is an auxiliary and keeps no state machine" : " is no member";
      throw new StorageException("in era " + found.eras().active() + ", the last one recorded in "
          + config.data() + ", " + config.node() + why + ": use the store of one of "
          + active.learners());
    }
  }

  /** What the store holds. */
  public SurvivorState.Found holds() {
    return found;
  }

  /** The last configuration that is known to be active. */
  public Configuration lost() {
    KnownConfigurations eras = found.eras();
    return eras.configurations().get(eras.active());
  }

  /** The era of the new cluster, higher than any era that the old one can have reached. */
  public long era() {
    return survivorState.era().number();
  }

  /**
   * Founds the new cluster, which is durable on return. If this method throws, it leaves nothing in
   * {@code directory}.
   *
   * @param directory must be missing or empty
   * @return the only member of the new cluster
   */
  public Seat found(String cluster, Path directory) throws StorageException {
    if (cluster.equals(config.cluster())) {
      throw new StorageException("the new cluster needs another name than '" + cluster + "':"
          + " otherwise the old members would join it");
    }
    NewDirectory.fill(new OsDisk(), directory, unfinished -> write(cluster, unfinished));
    return seat();
  }

  /** The keys that the survivor's file needs for the new cluster. */
  public Map<String, String> changedKeys(String cluster, Path data) {
    Map<String, String> keys = new LinkedHashMap<>();
    keys.put(RuntimeSettings.CLUSTER.key(), cluster);
    keys.put(RuntimeSettings.DATA.key(), data.toString());
    keys.put(RuntimeSettings.MEMBERS.key(), seat().toString());
    keys.put(ChangeSettings.BOOTSTRAP.key(), "false");
    if (!config.get(MasterSettings.KEY).isEmpty()) {
      keys.put(MasterSettings.KEY.key(), ""); // the default follows the name of the cluster
    }
    return keys;
  }

  /** Why no new cluster can start with these settings; empty if one can. May ask the master. */
  public static Optional<String> refusal(NodeConfig founded) {
    return MasterKeyCheck.refusal(founded);
  }

  /** The only member of the new cluster. It votes, whatever its role was. */
  public Seat seat() {
    return Seat.of(lost().member(config.node()).orElseThrow()).as(Role.ACCEPTOR);
  }

  /** A cluster that has changed to a master, and has lost it, can continue with the log. */
  private Configuration withUsableAuthority(Configuration lost) {
    return lost.authority().equals(Optional.of(Authority.MASTER))
        && config.get(MasterSettings.SERVERS).isEmpty()
        ? lost.authority(Authority.LOG).quorum(MajorityPlugin.NAME) : lost;
  }

  private Configuration alone(Incarnation store) {
    return survivorState.alone(withUsableAuthority(lost()),
        new Member(config.node(), store, seat().acceptor(), seat().role()));
  }

  /** The quorums with which the new cluster begins. */
  public String quorum() {
    return alone(Incarnation.FIRST_STORE).quorum();
  }

  private void write(String cluster, Path directory) throws StorageException {
    Incarnation incarnation = Incarnation.random(new SecureRandom());
    Configuration alone = alone(incarnation);
    try (Storage storage = config.module(Slot.STORAGE, Plugins.StoragePlugin.class)
        .open(directory, cluster, config.node(), incarnation, config.settings())) {
      storage.journal().replay((position, bytes) -> {});
      NewStore.write(storage, config, environment, found.last(), survivorState.snapshot(alone),
          survivorState.checkpoint(alone));
    }
  }

  @Override
  public void close() {
    close(copy, environment, assembled);
  }

  private static void close(
      ScratchCopy copy, ReadOnlyEnvironment environment, AssembledNode assembled) {
    environment.close();
    if (assembled != null) {
      assembled.transport().close();
      assembled.storage().close();
    }
    copy.close();
  }
}
