package io.synod.testkit.simulator.passive;

import io.synod.api.message.Message;
import io.synod.api.model.Ballot;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.passive.BlockUpdate;
import io.synod.api.passive.MergedBlocks;
import io.synod.api.passive.ProcessBlock;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.DurableRecord.StoredPhase1c;
import io.synod.api.transport.MessageCodec;
import io.synod.codec.KryoCodec;
import io.synod.passive.sharedstorage.LockTimings;
import io.synod.passive.sharedstorage.SharedBlock;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Observer;
import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.FaultCounts;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/**
 * The passive acceptors of a simulated cluster: disks with an area for each process, which never
 * lose written data, databases in which all processes write to the same rows, or shared storage.
 * {@code PassiveFaults} controls their faults.
 */
public final class SimulatedPassiveAcceptors {
  private static final long SLOW = 50 * EventSimulator.MILLI;
  private static final long HANGING = 2 * EventSimulator.SECOND;
  /** Represents all processes. */
  private static final NodeId ROWS = NodeId.of("rows");
  /** The share of writes to shared storage that are late, even if no fault is enabled. */
  private static final double LATE = 0.02;
  private static final int PERCENT = 100;

  private final EventSimulator simulator;
  private final Observer observer;
  private final SeededRandom random;
  private final Map<NodeId, Disk> disks = new TreeMap<>();
  private final List<Runnable> hung = new ArrayList<>();
  private final FaultCounts counts;
  private final String scheme;
  private final LockTimings lockTimings;
  private final int drift;
  private MessageCodec codec;
  private double failing;
  private double torn;
  private double slow;
  private double hanging;

  /** The outcome of an exchange. */
  public enum Fate { DONE, NOTHING_WRITTEN, PARTLY_WRITTEN, NOT_READ }

  /** One disk: the records that each process has written, in order. */
  private static final class Disk {
    private final Incarnation store;
    private final Map<NodeId, List<DurableRecord>> records = new TreeMap<>();
    private final Map<NodeId, ProcessBlock> areas = new TreeMap<>();
    private final Map<NodeId, Long> openings = new TreeMap<>();
    private final Set<NodeId> cutOff = new TreeSet<>();
    private final SimulatedSharedStorage memory = new SimulatedSharedStorage();
    private final SimulatedObjects objects = new SimulatedObjects();
    private final Map<NodeId, SimulatedNote> notes = new TreeMap<>();
    private boolean away;

    Disk(Incarnation store) {
      this.store = store;
    }
  }

  /**
   * Creates passive acceptors without faults.
   *
   * @param scheme of their addresses. Databases execute a step in one transaction, disks need
   *     several operations, and shared storage is written to under a lease whose times are drawn
   *     from the seed
   */
  public SimulatedPassiveAcceptors(EventSimulator simulator, Observer observer, FaultCounts counts,
      String scheme) {
    this.simulator = simulator;
    this.observer = observer;
    this.counts = counts;
    this.random = simulator.stream("passive acceptors");
    this.scheme = scheme;
    SeededRandom times = simulator.stream("times of leased memory");
    this.drift = times.nextInt(21);
    long write = (5 + times.nextInt(46)) * EventSimulator.MILLI;
    long least = LockTimings.leastTerm(write, drift);
    this.lockTimings = LockTimings.within(write, least + 1 + times.nextLong(8 * least), drift);
  }

  /** The access of a process to one of them. */
  public PassiveAccess access(NodeId process, NodeId id, BooleanSupplier gone,
      PassiveAcceptorMutation tamper) {
    return switch (scheme) {
      case "leased" -> new SharedStorageAccess(this, process, id, gone, tamper);
      case "s3", "etcd", "kubernetes" -> new ConditionalAccess(this, process, id, gone);
      default -> new StoredAccess(this, process, id, gone, tamper);
    };
  }

  /** The safe timings for shared storage, as long as clocks and writes stay within their bounds. */
  LockTimings lockTimings() {
    return lockTimings;
  }

  /** The longest time that a step may wait for other writers; 0 for disks. */
  public long timeLimit() {
    return scheme.equals("leased") ? lockTimings.timeLimit() : 0;
  }

  /** The rate of a process' clock when it uses shared storage. */
  double clockRate() {
    double off = random.nextBoolean() ? 1 : random.nextDouble();
    return 1 + (random.nextBoolean() ? off : -off) * drift / PERCENT;
  }

  /** One for the whole run, because it takes long to create. */
  MessageCodec codec() {
    if (codec == null) {
      codec = new KryoCodec();
    }
    return codec;
  }

  public SimulatedObjects objects(NodeId id) {
    return disk(id).objects;
  }

  /** The note of a process on a disk or in a database. */
  public SimulatedNote note(NodeId process, NodeId id) {
    return disk(id).notes.computeIfAbsent(process, key -> new SimulatedNote());
  }

  SimulatedSharedStorage memory(NodeId id) {
    return disk(id).memory;
  }

  /** The time until a write to shared storage takes effect. */
  long writing() {
    boolean late = happens(FaultKind.PASSIVE_SLOW, slow) || random.chance(LATE);
    return late ? random.nextLong(lockTimings.write())
        : Math.min(lockTimings.write(), EventSimulator.MILLI / 4
            + random.exponential(EventSimulator.MILLI / 2));
  }

  /** Whether a new holder of the lease merges the records that it finds. */
  boolean isPutTogether() {
    return random.nextBoolean();
  }

  /** How often a step fails before or after its writing. */
  public void failing(double chance) {
    failing = chance;
  }

  /** How often a step is interrupted while it writes. */
  public void torn(double chance) {
    torn = chance;
  }

  /** How often a part of a step is slow. */
  public void slow(double chance) {
    slow = chance;
  }

  /** How often a part of a step blocks for seconds. */
  public void hanging(double chance) {
    hanging = chance;
  }

  /** The acceptors that a process has accessed, in order. */
  public List<NodeId> known() {
    return List.copyOf(disks.keySet());
  }

  /** Sets whether the acceptor is unreachable for all processes. */
  public void away(NodeId id, boolean whether) {
    disk(id).away = whether;
  }

  /** Makes the acceptor unreachable for that process. */
  public void cut(NodeId id, NodeId process) {
    disk(id).cutOff.add(process);
  }

  /** Makes the acceptor reachable for that process again. */
  public void join(NodeId id, NodeId process) {
    disk(id).cutOff.remove(process);
  }

  public EventSimulator simulator() {
    return simulator;
  }

  /** Whether {@code process} reaches the disk now. */
  public boolean reaches(NodeId process, NodeId id) {
    Disk disk = disk(id);
    return !disk.away && !disk.cutOff.contains(process);
  }

  public Incarnation store(NodeId id) {
    return disk(id).store;
  }

  /** A disk is created when a process accesses it for the first time. */
  private Disk disk(NodeId id) {
    return disks.computeIfAbsent(
        id, key -> new Disk(new Incarnation(1 + random.nextLong(1L << 40))));
  }

  /** Pending operations of an earlier opening have no effect any more. */
  long open(NodeId process, NodeId id) {
    return disk(id).openings.merge(process, 1L, Long::sum);
  }

  boolean isOpen(NodeId process, NodeId id, long opening) {
    return disk(id).openings.get(process) == opening;
  }

  List<DurableRecord> own(NodeId process, NodeId id) {
    return List.copyOf(disk(id).records.getOrDefault(atomic() ? ROWS : process, List.of()));
  }

  /** Draws the outcome of an exchange. */
  public Fate fate() {
    if (happens(FaultKind.PASSIVE_FAILING, failing)) {
      return random.nextBoolean() ? Fate.NOTHING_WRITTEN : Fate.NOT_READ;
    }
    return happens(FaultKind.PASSIVE_TORN, torn) ? Fate.PARTLY_WRITTEN : Fate.DONE;
  }

  private boolean happens(FaultKind kind, double chance) {
    return counts.happens(kind, chance, random);
  }

  /**
   * Appends records to the area of {@code process}: all, or only the first ones if the write is
   * torn.
   */
  void write(NodeId process, NodeId id, List<DurableRecord> records, Fate fate) {
    if (fate == Fate.NOTHING_WRITTEN || records.isEmpty()) {
      return;
    }
    Disk disk = disk(id);
    List<DurableRecord> all = disk.records.computeIfAbsent(process, key -> new ArrayList<>());
    if (records.get(0) instanceof DurableRecord.Checkpoint && fate != Fate.PARTLY_WRITTEN) {
      all.clear();
    }
    List<DurableRecord> written = part(records, fate);
    all.addAll(written);
    ProcessBlock block = disk.areas.computeIfAbsent(process, key -> new ProcessBlock());
    written.forEach(block::apply);
  }

  /** The part of these records that is written. */
  List<DurableRecord> part(List<DurableRecord> records, Fate fate) {
    return switch (fate) {
      case NOTHING_WRITTEN -> List.of();
      case PARTLY_WRITTEN -> records.subList(0, random.nextInt(records.size()));
      case DONE, NOT_READ -> records;
    };
  }

  /** Whether they are databases, in which all processes write to the same rows. */
  boolean atomic() {
    return scheme.equals("jdbc");
  }

  /** One transaction: writes unless a higher ballot is promised there, then reads. */
  MergedBlocks swap(NodeId process, NodeId id, BlockUpdate update, Fate fate) {
    Disk disk = disk(id);
    ProcessBlock all = disk.areas.computeIfAbsent(ROWS, key -> new ProcessBlock());
    MergedBlocks before = all.view(Optional.empty());
    boolean refused = update.ballot().compareTo(Ballot.BOTTOM) > 0
        && (update.ballot().before(before.promised()) || leavesEra(update, before.adopted()));
    if (!refused) {
      // The checkpoint of one process must not delete the rows of the others.
      List<DurableRecord> rows =
          update.records().stream().anyMatch(DurableRecord.Checkpoint.class::isInstance)
              ? SharedBlock.of(own(process, id)).written(process, update) : update.records();
      write(ROWS, id, rows, fate == Fate.PARTLY_WRITTEN ? Fate.NOTHING_WRITTEN : fate);
    }
    return all.view(update.votesFrom());
  }

  private static boolean leavesEra(BlockUpdate update, Era adopted) {
    return update.records().stream().anyMatch(record -> record instanceof StoredPhase1c stored
        && stored.phase1c().era().compareTo(adopted) < 0);
  }

  /** The records of the other processes. */
  MergedBlocks others(NodeId process, NodeId id, Optional<InstanceId> votesFrom) {
    List<ProcessBlock> areas = new ArrayList<>();
    disk(id).areas.forEach((owner, block) -> {
      if (!owner.equals(process)) {
        areas.add(block);
      }
    });
    return ProcessBlock.view(areas, votesFrom);
  }

  /** Reports this answer of the passive acceptor to the process, as of this moment. */
  public void says(NodeId id, NodeRun to, Message message) {
    observer.passiveSaid(id, to, message);
  }

  /** Runs {@code then} when a part of an exchange is complete. */
  public void later(Runnable then) {
    if (happens(FaultKind.PASSIVE_HANGING, hanging)) {
      hung.add(then);
      simulator.after(EventSimulator.SECOND + random.exponential(HANGING), () -> goOn(then));
      return;
    }
    long usual = EventSimulator.MILLI / 4 + random.exponential(EventSimulator.MILLI / 2);
    simulator.after(happens(FaultKind.PASSIVE_SLOW, slow)
        ? usual + random.exponential(SLOW) : usual, then);
  }

  private void goOn(Runnable then) {
    if (hung.remove(then)) {
      then.run();
    }
  }

  boolean isWrittenAfterCrash() {
    return random.nextBoolean();
  }

  /** Ends all faults and all blocked operations. */
  public void heal() {
    failing = 0;
    torn = 0;
    slow = 0;
    hanging = 0;
    disks.values().forEach(disk -> {
      disk.away = false;
      disk.cutOff.clear();
    });
    List.copyOf(hung).forEach(then -> simulator.after(0, () -> goOn(then)));
  }
}
