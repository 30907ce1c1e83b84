package io.synod.runtime.host.store;

import io.synod.api.model.Incarnation;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.api.plugin.Slot;
import io.synod.api.storage.ForwardingSnapshotStore;
import io.synod.api.storage.Journal;
import io.synod.api.storage.SnapshotStore;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import io.synod.api.storage.StoreIdentity;
import io.synod.files.Disk;
import io.synod.files.StoreGuard;
import io.synod.host.journal.Damage;
import io.synod.host.journal.SharedJournal;
import io.synod.runtime.config.HeapShare;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.node.monitor.StoreWatch;
import io.synod.runtime.store.StoreCheck;
import io.synod.storage.file.CorruptionException;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * The storage of a host: one journal for all replicas, and a directory for each that has a
 * snapshot. Thread-safe. The listener of a sync runs on the journal's thread, for which an append
 * may wait, so it must not call a journal or this store.
 */
public final class HostStore implements AutoCloseable {
  static final long OWN = 0;
  /** So that a collection frees a part of the journal, and not all or nothing. */
  private static final int LEAST_SPANS = 4;
  /** Left free in a segment, so that a span and the segment's header fit into one file. */
  private static final long SEGMENT_RESERVE = 1 << 10;
  /** The limit for a journal in the heap. */
  private static final long LARGEST_VOLATILE = 8L << 20;

  private final Plugins.StoragePlugin plugin;
  private final Settings settings;
  private final HostDirectory directory;
  private final Disk disk;
  /** Closed in this order; the main store is the last, because it has the lock. */
  private final Deque<Storage> stores = new ArrayDeque<>();
  /** Without a disk, the snapshots of a replica exist only here, until it is erased. */
  private final Map<Long, SnapshotStore> volatileSnapshots = new ConcurrentHashMap<>();
  private final Storage main;
  private final SharedJournal.Limits limits;
  private final JournalDriver journal;
  private final Journal own;

  private HostStore(NodeConfig config, Disk disk, long collectAboveBytes,
      Consumer<StorageException> onFailure) throws StorageException {
    this.disk = disk;
    plugin = config.module(Slot.STORAGE, Plugins.StoragePlugin.class);
    DiskShare share = DiskShare.of(config.data());
    settings = share.limited(HeapShare.limited(config));
    directory = new HostDirectory(config.data());
    directory.refuseIfRetired();
    try {
      StoreIdentity wanted = new StoreIdentity(
          config.cluster(), config.node(), Incarnation.random(new SecureRandom()));
      openSnapshots(OWN, wanted).close(); // refuses an unfit plugin before anything is created
      Optional<StoreIdentity> owner = plugin.durable() ? directory.owner() : Optional.empty();
      main = plugin.open(
          directory.main(), wanted.cluster(), wanted.node(), wanted.incarnation(), settings);
      stores.push(main);
      refuseOther(owner.orElse(main.identity()), main);
      Storage cold = plugin.open(directory.cold(), wanted.cluster(), wanted.node(),
          main.identity().incarnation(), settings);
      stores.push(cold);
      refuseOther(main.identity(), cold);
      limits = limits(Math.min(collectAboveBytes, share.ofJournal()));
      SharedJournal shared = SharedJournal.recover(main.journal(), cold.journal(), limits);
      if (plugin.durable()) {
        directory.claim(disk, main.identity());
      }
      journal = new JournalDriver(
          shared, config.node().name(), cause -> onFailure.accept(forHost(cause)));
      own = journal.view(OWN);
    } catch (StorageException | RuntimeException | Error e) {
      stores.forEach(Storage::close);
      throw e;
    }
  }

  /**
   * Opens and locks {@code config.data()}, and reads both journals.
   *
   * @param collectAboveBytes old records that are still needed are moved out of a larger journal
   * @param onFailure a write, a read or a force has failed, and the host must stop. Called once, on
   *     a thread of its own
   */
  public static HostStore open(
      NodeConfig config, Disk disk, long collectAboveBytes, Consumer<StorageException> onFailure)
      throws StorageException {
    StoreCheck.refuseUnfinished(config.data());
    HostStore store = openAnywhere(config, disk, collectAboveBytes, onFailure);
    try {
      StoreCheck.refuseUnfinished(config.data()); // a conversion may have had the lock in between
    } catch (StorageException e) {
      store.close();
      throw e;
    }
    store.startGuards();
    return store;
  }

  /** Changes nothing. */
  public static void refuseIfRetired(NodeConfig config) throws StorageException {
    new HostDirectory(config.data()).refuseIfRetired();
  }

  private void startGuards() {
    stores.forEach(StoreWatch::start);
    StoreGuard.of(main).ifPresent(guard -> guard.extendTo(directory.root()));
    StoreGuard.over(disk, directory.root(), directory.identity()::endsWith);
  }

  /** Says if another program has deleted or replaced files. Does not block. */
  public Optional<String> warning() {
    return stores.stream().flatMap(store -> StoreGuard.of(store).stream())
        .flatMap(guard -> guard.warning().stream()).reduce((cold, ofMain) -> ofMain);
  }

  /** See {@link StoreGuard#isDamaged}. */
  public boolean isDamaged() {
    return stores.stream().flatMap(store -> StoreGuard.of(store).stream())
        .anyMatch(StoreGuard::isDamaged);
  }

  /** The same for a conversion, whose copies no host may use. */
  static HostStore openAnywhere(
      NodeConfig config, Disk disk, long collectAboveBytes, Consumer<StorageException> onFailure)
      throws StorageException {
    try {
      return new HostStore(config, disk, collectAboveBytes, onFailure);
    } catch (StorageException e) {
      throw forHost(e);
    }
  }

  /** A storage advises on damage as if it served one node. */
  private static StorageException forHost(StorageException e) {
    for (Throwable cause = e; cause instanceof StorageException; cause = cause.getCause()) {
      if (cause instanceof CorruptionException damage) {
        return new StorageException(damage.finding() + Damage.ADVICE, e);
      }
    }
    return e;
  }

  private void refuseOther(StoreIdentity expected, Storage store) throws StorageException {
    if (!store.identity().equals(expected)) {
      throw Damage.of("a journal in " + directory.root() + " was lost or replaced: it belongs to"
          + " the store " + store.identity().incarnation() + ", not to " + expected.incarnation());
    }
  }

  private SharedJournal.Limits limits(long wanted) {
    long limit = main.durable() ? wanted : Math.min(wanted, LARGEST_VOLATILE);
    long segment = main.growth() > 0 ? main.growth() - SEGMENT_RESERVE : Long.MAX_VALUE;
    return new SharedJournal.Limits(
        limit, Math.max(SEGMENT_RESERVE, Math.min(limit / LEAST_SPANS, segment)));
  }

  /** The cluster, the host, and the incarnation of its directory. */
  public StoreIdentity identity() {
    return main.identity();
  }

  /** Whether this opening created the store. */
  public boolean fresh() {
    return main.fresh();
  }

  /** Whether forced data survives the end of the process. */
  public boolean durable() {
    return main.durable();
  }

  /** The journal of the host itself; always the same object. Replay it first, like any journal. */
  public Journal own() {
    return own;
  }

  /** The main store, to watch its disk. Nobody else may use its journal or close it. */
  public Storage whole() {
    return main;
  }

  /**
   * The storage of a replica. Closing it closes nothing of other replicas. It can then be opened
   * again, which blocks for an fsync. An erased replica is refused.
   *
   * @param number positive, and never used for another replica
   */
  public Storage replica(long number, StoreIdentity identity, boolean fresh)
      throws StorageException {
    Journal view = journalOf(number);
    try {
      return new ReplicaStorage(identity, fresh, durable(), main.growth(),
          main.filesDirectory().map(any -> directory.replica(number)), view,
          durable() ? openSnapshots(number, identity) : volatileSnapshots(number, identity));
    } catch (StorageException | RuntimeException e) {
      view.close();
      throw e;
    }
  }

  Journal journalOf(long number) throws StorageException {
    return journal.view(ofReplica(number));
  }

  private SnapshotStore openSnapshots(long number, StoreIdentity identity) throws StorageException {
    return plugin.openSnapshots(directory.replica(number), identity, settings).orElseThrow(() ->
        new StorageException("the storage '" + plugin.name() + "' cannot serve a host, because it"
            + " does not implement openSnapshots(): choose another storage, such as file"));
  }

  private SnapshotStore volatileSnapshots(long number, StoreIdentity identity)
      throws StorageException {
    if (!volatileSnapshots.containsKey(number)) { // the open view keeps other callers out
      volatileSnapshots.put(number, openSnapshots(number, identity));
    }
    return new ForwardingSnapshotStore(volatileSnapshots.get(number)) {
      @Override
      public void close() {
        // The journal outlives this opening, and may need them at the next one.
      }
    };
  }

  /**
   * Removes the records of a replica for good, and then its directory. Blocks. Idempotent; after a
   * crash, call it again. The replica must have stopped, but need not have been opened.
   */
  public void erase(long number) throws StorageException {
    journal.remove(ofReplica(number));
    if (durable()) {
      directory.erase(disk, number);
    } else {
      Optional.ofNullable(volatileSnapshots.remove(number)).ifPresent(SnapshotStore::close);
    }
  }

  /** The replicas that were erased. */
  List<Long> erased() {
    return journal.removed();
  }

  private static long ofReplica(long number) {
    if (number <= OWN) {
      throw new IllegalArgumentException("the number of a replica is positive, but was " + number);
    }
    return number;
  }

  /** The bytes of that owner's records that are not dropped, with 48 more for each record. */
  public long keptBytes(long number) {
    return journal.keptBytes(number);
  }

  /** The size above which the main journal is collected. */
  public long journalBytes() {
    return limits.collectAbove();
  }

  /** As {@link SharedJournal#roomLeft}. May wait for an append. */
  public void roomLeft(long bytes) {
    journal.roomLeft(bytes);
  }

  /** Forces what is left, and releases the directory. Idempotent. */
  @Override
  public synchronized void close() {
    journal.close();
    volatileSnapshots.values().forEach(SnapshotStore::close);
    volatileSnapshots.clear();
    stores.forEach(Storage::close);
  }
}
