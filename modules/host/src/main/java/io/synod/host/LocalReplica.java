package io.synod.host;

import io.synod.api.message.HostMessage;
import io.synod.api.model.Incarnation;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.StorageException;
import io.synod.host.directory.Copy;
import io.synod.host.directory.GroupEntry;
import io.synod.host.directory.Order;
import io.synod.host.directory.Shape;
import io.synod.host.replica.Liveness;
import io.synod.host.replica.ReplicaReport;
import io.synod.host.replica.Unloaded;
import io.synod.peers.timing.Durations;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.stream.Stream;

/** One replica of this host, as the host's loop sees it, and the link through which it answers. */
final class LocalReplica implements ReplicaPlan.Link {
  private static final String NO_SPACE = "No space left on device";
  private static final int MAX_CAUSES = 8;

  private final HostContext context;
  private final Owner owner;
  private final Copy copy;
  private final long knownSince;
  private GroupEntry group;
  /** With whose keys it was last started. */
  private Shape startedWith;
  private boolean hasState = true;
  private long retryPause;
  private Standing standing;
  private Stage stage = new Waiting();
  private ReplicaReport report = ReplicaReport.WAITING;
  /** When it had read its store, and reported for the first time. */
  private OptionalLong recoveredAt = OptionalLong.empty();

  /** The messages of a new replica, until its incarnation is on disk. */
  private Optional<List<Outgoing>> held = Optional.empty();

  /** What a replica asks of the rest of the host. Called on the host's loop. */
  interface Owner {
    void send(LocalReplica from, List<Outgoing> messages);

    void ask(HostMessage.Call.Kind kind, Order order, Consumer<HostMessage.Answer> then);

    void reported(LocalReplica replica);

    void ended(LocalReplica replica, Optional<Throwable> failure);
  }

  /** How far the group relies on the replica. */
  enum Standing {
    /** It was created in this run of the host, and has not been a working member yet. */
    NEW,
    /** It is from an earlier run, and has not had the time to find its peers. */
    STARTING,
    /** It has had that time, and has not been ready yet. */
    RETURNING,
    /** It has been ready, or has failed. */
    MEMBER
  }

  private sealed interface Stage {}

  private record Waiting() implements Stage {}

  /** It is new, and starts when its incarnation is on disk. {@code waiting} runs then. */
  private record Recording(Runnable start, List<Runnable> waiting) implements Stage {}

  private record Started(HostContext.Running loop) implements Stage {}

  /**
   * It was asked to unload. {@code waiting} runs when it has stopped or refused.
   *
   * @param rest present once it has agreed
   */
  private record Unloading(
      HostContext.Running loop, Optional<Unloaded> rest, List<Runnable> waiting) implements Stage {}

  private record Idle(Unloaded rest) implements Stage {}

  /** It is retired, and its last turn may still run. */
  private record Stopping() implements Stage {}

  /** It stops, and will start again. {@code waiting} runs then. */
  private record Restarting(List<Runnable> waiting) implements Stage {}

  /** {@code retryAt} is present if a write has failed on a full disk. */
  private record Ended(OptionalLong retryAt) implements Stage {}

  LocalReplica(HostContext context, Owner owner, GroupEntry group, Copy copy, Standing standing) {
    this.standing = standing;
    this.context = context;
    this.owner = owner;
    this.group = group;
    this.copy = copy;
    this.knownSince = context.clock().nanos();
  }

  Copy copy() {
    return copy;
  }

  GroupEntry group() {
    return group;
  }

  ReplicaReport lastReport() {
    return stage instanceof Started started && started.loop().isStuck()
        ? ReplicaReport.stopped("it is stuck in one step; the log of the host has its stack trace")
        : report;
  }

  Standing standing() {
    if (stage instanceof Ended && standing != Standing.NEW) {
      return Standing.MEMBER;
    }
    boolean hadTime = recoveredAt.isPresent()
        && context.clock().nanos() - recoveredAt.getAsLong() >= Durations.PATIENCE;
    return standing == Standing.STARTING && hadTime ? Standing.RETURNING : standing;
  }

  private void reviewStanding() {
    if (report.hasLeader() && report.health().isReady()
        && (standing != Standing.NEW || !group.layout().moving())) {
      standing = Standing.MEMBER;
    }
  }

  /** False if it is superseded, and for an auxiliary unless it was leaving at the host's start. */
  boolean hasState() {
    return hasState;
  }

  boolean works() {
    return !isWaiting() && lastReport().health().isReady();
  }

  boolean isWaiting() {
    return stage instanceof Waiting;
  }

  /** Present while the host has only this record of it. */
  Optional<Unloaded> unloaded() {
    return stage instanceof Idle idle ? Optional.of(idle.rest()) : Optional.empty();
  }

  /** Whether it has no node, and may get one. */
  boolean isStartable() {
    return isWaiting() || stage instanceof Idle;
  }

  /** It stays unloaded, unless its group has changed since. */
  void rest(Unloaded rest) {
    enter(rest.version() == group.version() ? new Idle(rest) : new Waiting());
    report = isWaiting() ? ReplicaReport.WAITING : rest.report();
    reviewStanding();
  }

  /** Asks its node to stop, which may refuse. */
  void unload(long idleSinceNanos, Unloaded.Terms terms) {
    if (stage instanceof Started started) {
      HostContext.Running loop = started.loop();
      stage = new Unloading(loop, Optional.empty(), new ArrayList<>());
      Consumer<Optional<Unloaded>> answer =
          rest -> context.environment().post(() -> onUnloading(started, rest));
      loop.post(replica -> replica.asUnloaded(terms).ifPresentOrElse(
          before -> loop.weigh(() -> answer.accept(
              replica.asUnloaded(terms.evenIfSlow()).filter(any -> loop.unload(idleSinceNanos)))),
          () -> answer.accept(Optional.empty())));
    }
  }

  private void onUnloading(Started started, Optional<Unloaded> rest) {
    if (stage instanceof Unloading asked && rest.isPresent()) {
      stage = new Unloading(asked.loop(), rest, asked.waiting());
    } else if (stage instanceof Unloading) {
      enter(started);
    }
  }

  Optional<HostContext.Running> running() {
    return stage instanceof Started started ? Optional.of(started.loop())
        : stage instanceof Unloading asked ? Optional.of(asked.loop()) : Optional.empty();
  }

  /** A replica reaches passive acceptors without this link, so it cannot be kept silent. */
  void start(
      Incarnation incarnation, boolean fresh, IntSupplier level, Optional<StateMachine> master) {
    report = ReplicaReport.STARTING;
    held = fresh ? Optional.of(new ArrayList<>()) : Optional.empty();
    Runnable start = () -> {
      startedWith = group.shapeOf(copy);
      enter(new Started(context.environment().start(
          new ReplicaPlan(group, copy, incarnation, fresh, level.getAsInt(), master, this))));
    };
    if (fresh && !(group.founding().passives().isEmpty() && group.shape().passives().isEmpty())) {
      stage = new Recording(start, new ArrayList<>());
    } else {
      start.run();
    }
  }

  /** Peers accept only the first incarnation that they meet, so a crash must not lose it. */
  void recorded() {
    held.ifPresent(waiting -> owner.send(this, waiting));
    held = Optional.empty();
    if (stage instanceof Recording recording) {
      recording.start().run();
    }
  }

  void assign(GroupEntry newer) {
    group = newer;
    reviewStanding();
    int position = newer.layout().copies().indexOf(copy);
    if (position >= 0) {
      hasState = newer.shape().roles().get(position).learns();
    }
    hasState &= !newer.layout().isSuperseded(copy);
    running().ifPresent(loop -> loop.post(replica -> replica.assign(newer)));
    if (stage instanceof Ended && hasOtherKeys()) {
      stage = new Waiting();
    }
    unloaded().ifPresent(this::rest);
  }

  /** A replica that has failed gets another try with other keys, as when a change is undone. */
  private boolean hasOtherKeys() {
    return !group.shapeOf(copy).startsLike(startedWith);
  }

  /** Returns false, and drops the task, unless the replica is about to start. */
  boolean afterStart(Runnable task) {
    return afterUnloading(task)
        || stage instanceof Restarting restarting && restarting.waiting().add(task)
        || stage instanceof Recording recording && recording.waiting().add(task);
  }

  /** The same unless it is being unloaded. */
  boolean afterUnloading(Runnable task) {
    return stage instanceof Unloading asked && asked.waiting().add(task);
  }

  @Override
  public void restart() {
    context.environment().post(() -> running().ifPresent(loop -> {
      enter(new Restarting(new ArrayList<>()));
      loop.stop();
    }));
  }

  private void enter(Stage next) {
    if (stage instanceof Restarting restarting) {
      restarting.waiting().forEach(context.environment()::post);
    } else if (stage instanceof Recording recording) {
      recording.waiting().forEach(context.environment()::post);
    } else if (stage instanceof Unloading asked) {
      asked.waiting().forEach(context.environment()::post);
    }
    stage = next;
  }

  /** Returns whether its store is free now; otherwise {@link Owner#ended} follows. */
  boolean retire() {
    boolean runs = running().isPresent() || stage instanceof Restarting;
    running().ifPresent(HostContext.Running::stop);
    enter(runs ? new Stopping() : new Ended(OptionalLong.empty()));
    return !runs;
  }

  @Override
  public Liveness liveness() {
    return context.environment().liveness();
  }

  @Override
  public boolean hasAwaitedHosts() {
    return context.clock().nanos() - knownSince >= Durations.ELECTION;
  }

  @Override
  public void send(List<Outgoing> messages) {
    context.environment().post(() -> held.ifPresentOrElse(
        waiting -> waiting.addAll(messages), () -> owner.send(this, messages)));
  }

  @Override
  public void ask(HostMessage.Call.Kind kind, Order order, Consumer<HostMessage.Answer> then) {
    context.environment().post(() -> {
      Optional<HostContext.Running> asker = running(); // a later start must not get the answer
      owner.ask(kind, order, answer -> asker.filter(any -> asker.equals(running()))
          .ifPresent(loop -> loop.post(replica -> then.accept(answer))));
    });
  }

  @Override
  public void report(ReplicaReport now) {
    context.environment().post(() -> {
      report = now;
      recoveredAt = OptionalLong.of(recoveredAt.orElseGet(context.clock()::nanos));
      reviewStanding();
      owner.reported(this);
    });
  }

  @Override
  public void ended(Optional<Throwable> failure) {
    context.environment().post(() -> {
      if (stage instanceof Unloading asked && asked.rest().isPresent() && failure.isEmpty()) {
        rest(asked.rest().get());
      } else {
        onStop(failure);
      }
      owner.ended(this, failure);
    });
  }

  private void onStop(Optional<Throwable> failure) {
    enter(stage instanceof Restarting && failure.isEmpty() ? new Waiting()
        : new Ended(failure.filter(this::isForSpace).isPresent()
            ? OptionalLong.of(nextRetry()) : OptionalLong.empty()));
    report = isWaiting() ? ReplicaReport.WAITING : ReplicaReport.stopped(failure
        .map(cause -> Objects.requireNonNullElse(cause.getMessage(), cause.toString()))
        .orElse("the application has closed it"));
  }

  /** The pauses grow, because a disk without free inodes seems to have space. */
  private long nextRetry() {
    retryPause = Math.min(Durations.SELDOM, Math.max(Durations.WATCH, 2 * retryPause));
    return context.clock().nanos() + retryPause;
  }

  /** The space may be back before the host has seen that it was gone. */
  private boolean isForSpace(Throwable failure) {
    boolean isFull = context.environment().shortage().isPresent();
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES)
        .filter(StorageException.class::isInstance)
        .anyMatch(cause -> isFull || cause.toString().contains(NO_SPACE));
  }

  boolean waitsForSpace() {
    return stage instanceof Ended ended && ended.retryAt().isPresent();
  }

  /** It may start again, as a single node does through its service manager. */
  void onSpace() {
    if (waitsForSpace() && context.clock().nanos() - ((Ended) stage).retryAt().getAsLong() >= 0) {
      stage = new Waiting();
    }
  }
}
