package io.synod.host;

import io.synod.api.format.Feature;
import io.synod.api.model.Incarnation;
import io.synod.api.replication.StateMachine;
import io.synod.host.directory.Copy;
import io.synod.host.directory.GroupEntry;
import io.synod.host.replica.HostedReplica;
import io.synod.host.replica.ReplicaReport;
import io.synod.host.replica.Unloaded;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The replicas of this host. Only the directory adds and removes them; no message does. They are
 * started a few at a time, and at once when somebody needs one, if the heap has room. Those that
 * are unloaded start only then, or to be checked.
 */
final class ReplicaTable {
  /** A replica that has found no leader by then makes room for the next one. */
  private static final long STARTING_NANOS = Duration.ofSeconds(2).toNanos();
  /**
   * So many quiescent replicas learn of a failure in a second. Those with requests know at once.
   */
  private static final int TOLD_PER_SECOND = 1_000;
  /**
   * The rate while the host is busy: each replica that wakes adds work for seconds, which the host
   * would never catch up with.
   */
  private static final int TOLD_WHILE_BUSY = 25;
  /** So many groups tell the placement service their variant in one tick. Each then wakes. */
  private static final int RESOLVED_AT_ONCE = 16;

  private final HostContext context;
  private final HostRecords records;
  private final LocalReplica.Owner owner;
  private final Predicate<GroupEntry> mayStart;
  private final Supplier<StateMachine> placementMachines;
  private final Map<Long, LocalReplica> byNumber = new LinkedHashMap<>();
  private final Map<String, List<LocalReplica>> byGroup = new LinkedHashMap<>();
  private final Set<LocalReplica> waiting = new LinkedHashSet<>();
  /** The waiting replicas whose peers are awake. They start first. */
  private final Set<LocalReplica> awaited = new LinkedHashSet<>();
  private final Map<LocalReplica, Long> startedAt = new LinkedHashMap<>();
  private final Window starting = new Window();
  private final Set<LocalReplica> untold = new LinkedHashSet<>();
  private final Set<LocalReplica> unresolved = new LinkedHashSet<>();
  private final Set<LocalReplica> withoutSpace = new LinkedHashSet<>();
  /** The replicas that may have begun or ceased to work since they were last found quiescent. */
  private final Set<LocalReplica> unsettled = new LinkedHashSet<>();
  /** The numbers of the replicas that an earlier directory of this host had, by group. */
  private final Map<String, List<Long>> lost = new TreeMap<>();
  private final MachineHandover handover;
  private final IdleReplicas idle;
  private final LoadQueue queue;
  private final ReplicaChecks checks;
  /** The last level that the replicas have been told, or are about to be. */
  private int level;

  ReplicaTable(HostContext context, HostRecords records, LocalReplica.Owner owner,
      Predicate<GroupEntry> mayStart, Predicate<GroupEntry> mayWork,
      Supplier<StateMachine> placementMachines) {
    this.context = context;
    this.records = records;
    this.owner = owner;
    this.mayStart = mayStart;
    this.placementMachines = placementMachines;
    this.handover = new MachineHandover(this::of, context.environment()::post, this::need);
    this.idle = new IdleReplicas(context);
    this.queue = new LoadQueue(context);
    this.checks = new ReplicaChecks(context, mayStart.and(mayWork));
  }

  /** After the replay: a crash may have interrupted removals. */
  void start() {
    level = records.entries().level();
    records.entries().groups().forEach(this::changed);
    for (HostRecords.Created replica : List.copyOf(records.created().values())) {
      if (!byNumber.containsKey(replica.number())
          && records.entries().last(replica.group()).isPresent()) {
        erase(replica.number());
      }
    }
  }

  /** An entry that is on disk. It is newer than each replica here, so what it omits is retired. */
  void changed(GroupEntry group) {
    List<Copy> own = group.layout().all().stream()
        .filter(copy -> copy.isIn(context.self(), context.profile().store())).toList();
    List<Long> gone = group.layout().all().stream()
        .filter(copy -> copy.host().equals(context.self()) && !own.contains(copy))
        .map(Copy::number).toList();
    lost.compute(group.id().name(), (name, old) -> gone.isEmpty() ? null : gone);
    for (LocalReplica replica : of(group.id().name())) {
      if (own.stream().noneMatch(copy -> copy.number() == replica.copy().number())) {
        retire(replica);
      }
    }
    List<LocalReplica> now = new ArrayList<>();
    for (Copy copy : own) {
      LocalReplica replica = byNumber.computeIfAbsent(copy.number(), any -> add(group, copy));
      replica.assign(group);
      now.add(replica);
      unsettled.add(replica);
      if (group.isMaster() || group.shape().resolved().isPresent()) {
        unresolved.remove(replica);
      } else {
        unresolved.add(replica);
      }
      if (replica.isWaiting()) {
        waiting.add(replica);
      }
    }
    byGroup.compute(group.id().name(), (name, old) -> now.isEmpty() ? null : List.copyOf(now));
    if (group.isMaster() || group.layout().moving()) {
      now.forEach(this::need);
    }
    handover.review(group.id().name());
  }

  private LocalReplica add(GroupEntry group, Copy copy) {
    LocalReplica replica = new LocalReplica(context, owner, group, copy,
        records.created().containsKey(copy.number())
            ? LocalReplica.Standing.STARTING : LocalReplica.Standing.NEW);
    records.unloaded(copy.number()).ifPresent(stored -> {
      context.environment().room().stored(copy.number(), stored.bytes());
      replica.rest(stored.rest());
    });
    if (replica.unloaded().isPresent()) {
      checks.stored(replica);
      context.environment().staysUnloaded(group, copy);
    }
    return replica;
  }

  private void retire(LocalReplica replica) {
    byNumber.remove(replica.copy().number());
    unresolved.remove(replica);
    waiting.remove(replica);
    awaited.remove(replica);
    queue.remove(replica);
    checks.forget(replica);
    if (replica.retire()) {
      handover.ended(replica);
      erase(replica.copy().number());
    }
    idle.touch(replica);
  }

  void ended(LocalReplica replica) {
    startedAt.remove(replica);
    checks.forget(replica);
    handover.ended(replica);
    idle.touch(replica);
    if (!byNumber.containsKey(replica.copy().number())) {
      erase(replica.copy().number());
    } else if (replica.isWaiting()) {
      waiting.add(replica);
      need(replica);
    } else if (replica.unloaded().isPresent()) {
      records.unloaded(replica.copy().number(), replica.unloaded().get(),
          context.environment().room().bytesOf(replica.copy().number()));
      checks.unloaded(replica);
    } else if (replica.waitsForSpace()) {
      withoutSpace.add(replica);
    }
  }

  /** Called while the disk has space. */
  void onSpace() {
    withoutSpace.forEach(LocalReplica::onSpace);
    withoutSpace.stream().filter(LocalReplica::isWaiting).forEach(waiting::add);
    withoutSpace.forEach(replica -> handover.review(replica.group().id().name()));
    withoutSpace.removeIf(replica -> !replica.waitsForSpace());
  }

  private void erase(long number) {
    if (records.created().containsKey(number)) {
      context.environment()
          .erase(number, () -> context.environment().post(() -> records.erased(number)));
    }
  }

  /** The replicas of {@code group} here: two while one is made again at the same host. */
  List<LocalReplica> of(String group) {
    return byGroup.getOrDefault(group, List.of());
  }

  /**
   * Present if the placement service's replica here has stopped. Other hosts are then not to blame.
   */
  Optional<String> placementServiceFailure() {
    List<ReplicaReport> reports =
        of(GroupEntry.MASTER.name()).stream().map(LocalReplica::lastReport).toList();
    return reports.stream().findFirst()
        .filter(any -> reports.stream().allMatch(its -> its.state() == ReplicaReport.State.STOPPED))
        .map(stopped -> "the replica of the placement service at " + context.self()
            + " has stopped: " + stopped.text() + ". Remove the cause, and restart this host");
  }

  Optional<LocalReplica> numbered(long number) {
    return Optional.ofNullable(byNumber.get(number));
  }

  Collection<LocalReplica> all() {
    return byNumber.values();
  }

  /** The numbers of the replicas here that do not work. It skips the quiescent ones. */
  List<Long> notWorking() {
    unsettled.removeIf(replica -> !byNumber.containsKey(replica.copy().number())
        || replica.works() && replica.lastReport().resting());
    return Stream.concat(lost.values().stream().flatMap(List::stream), unsettled.stream()
        .filter(replica -> !replica.works()).map(replica -> replica.copy().number())).toList();
  }

  /** Starts the replica now, if it may and has not been. Returns its loop if it runs. */
  Optional<HostContext.Running> need(LocalReplica replica) {
    unsettled.add(replica);
    idle.touch(replica);
    replica.afterUnloading(() -> need(replica));
    if (replica.isStartable()) {
      handover.waitingBefore(replica).ifPresent(this::need);
    }
    if (replica.isStartable() && mayStart(replica)) {
      waiting.remove(replica);
      awaited.remove(replica);
      if (queue.admits(replica)) {
        begin(replica);
      }
    }
    return replica.running();
  }

  /** While it waited for room, another replica of its group may have got the state machine. */
  private void beginQueued(LocalReplica replica) {
    if (handover.admits(replica)) {
      begin(replica);
    } else {
      waiting.add(replica);
    }
  }

  private void begin(LocalReplica replica) {
    handover.starts(replica);
    long number = replica.copy().number();
    records.loaded(number);
    boolean fresh = !records.created().containsKey(number);
    if (fresh) {
      records.add(new HostRecords.Created(
          number, replica.group().id().name(), Incarnation.random(context.random())),
          replica::recorded);
    }
    waiting.remove(replica);
    awaited.remove(replica);
    checks.starts(replica);
    unsettled.add(replica);
    startedAt.put(replica, context.clock().nanos());
    replica.start(records.created().get(number).incarnation(), fresh, records.entries()::level,
        replica.group().isMaster() ? Optional.of(placementMachines.get()) : Optional.empty());
  }

  /** Starts {@code replica} like {@link #need}, but a busy host only queues it. */
  void needSoon(LocalReplica replica) {
    if (!replica.isStartable() || !postpones(replica)) {
      need(replica);
    }
  }

  /**
   * Whether that waiting replica, which a peer calls, only moves to the front of the queue. Peers
   * wake groups faster than a busy host can start them.
   */
  boolean postpones(LocalReplica replica) {
    boolean later = context.environment().isBusy() && mayStart(replica);
    if (later) {
      awaited.add(replica);
    }
    return later;
  }

  private boolean mayStart(LocalReplica replica) {
    return mayStart.test(replica.group()) && handover.admits(replica);
  }

  /** As {@link MachineHandover#afterTurn}. */
  boolean afterHandover(LocalReplica replica, Runnable task) {
    return handover.afterTurn(replica, task);
  }

  /**
   * What the host tells others about {@code replica}. One that waits for room may be behind its
   * group.
   */
  ReplicaReport reportOf(LocalReplica replica) {
    ReplicaReport report = checks.reportOf(replica);
    return !queue.has(replica) ? report
        : queue.refusal(replica).map(ReplicaReport::stopped).orElseGet(report::asUnchecked);
  }

  LoadQueue queue() {
    return queue;
  }

  void reported(LocalReplica replica) {
    handover.review(replica.group().id().name());
    unsettled.add(replica);
    idle.touch(replica);
    if (replica.lastReport().hasLeader() && startedAt.containsKey(replica)) {
      long nanos = context.clock().nanos() - startedAt.remove(replica);
      if (context.environment().isBusy()) {
        starting.shrink();
      } else {
        starting.ended(nanos);
      }
      startMore();
    }
  }

  void startMore() {
    for (Set<LocalReplica> next : List.of(awaited, waiting)) {
      next.stream().filter(this::mayStart).limit(Math.max(0, starting.size() - startedAt.size()))
          .toList().forEach(this::need);
    }
  }

  /** Hosts have failed or returned, or this one has run out of space or has some again. */
  void onLiveness() {
    checks.onLiveness();
    byNumber.values().forEach(this::tellSoon);
  }

  /** The conditions of the hosts have changed for the leaders of these groups. */
  void tellLeaders(Predicate<GroupEntry> concerned) {
    byNumber.values().stream()
        .filter(replica -> replica.lastReport().state() == ReplicaReport.State.LEADING)
        .filter(replica -> concerned.test(replica.group())).forEach(this::tellSoon);
  }

  private void tellSoon(LocalReplica replica) {
    if (replica.unloaded().isPresent()) {
      return; // its next start learns all that
    } else if (replica.lastReport().resting()) {
      untold.add(replica);
    } else {
      tellNews(replica);
    }
  }

  /** Each loaded group decides an entry for a new level, so the quiescent ones learn gradually. */
  void followLevel() {
    if (level != records.entries().level()) {
      level = records.entries().level();
      onLiveness();
    }
  }

  private void tellNews(LocalReplica replica) {
    int now = level;
    replica.running().ifPresent(loop -> loop.post(running -> {
      running.onLevel(now);
      running.onLiveness();
    }));
  }

  /** Once the level allows it, groups that have only the name of a variant store all of it. */
  void resolveVariants() {
    if (unresolved.isEmpty() || !records.entries().has(Feature.STORED_VARIANTS)) {
      return;
    }
    unresolved.stream()
        .filter(replica -> replica.lastReport().state() == ReplicaReport.State.LEADING)
        .limit(context.environment().isBusy() ? 1 : RESOLVED_AT_ONCE)
        .flatMap(replica -> replica.running().stream())
        .forEach(loop -> loop.post(HostedReplica::resolveVariant));
  }

  private void unloadSome() {
    if (records.entries().has(Feature.UNLOADED_REPLICAS)) {
      Unloaded.Terms terms =
          new Unloaded.Terms(false, records.entries().has(Feature.UNLOADED_SIZES));
      idle.makeRoom(queue.isEmpty() ? terms : terms.evenIfSlow());
      if (!context.environment().isBusy()) {
        idle.unloadSome(terms);
      }
    }
  }

  void tick(long intervalNanos) {
    long now = context.clock().nanos();
    for (Iterator<Long> next = startedAt.values().iterator(); next.hasNext();) {
      if (now - next.next() >= STARTING_NANOS) {
        starting.shrink();
        next.remove();
      }
    }
    queue.admitMore(this::beginQueued);
    startMore();
    checks.review();
    if (queue.isEmpty() && !context.environment().isBusy()) {
      checks.next(intervalNanos, startedAt.size()).forEach(this::need);
    }
    unloadSome();
    int rate = context.environment().isBusy() ? TOLD_WHILE_BUSY : TOLD_PER_SECOND;
    long left = Math.max(1, rate * intervalNanos / Duration.ofSeconds(1).toNanos());
    for (Iterator<LocalReplica> next = untold.iterator(); left > 0 && next.hasNext(); left--) {
      tellNews(next.next());
      next.remove();
    }
  }
}
