package io.synod.host;

import io.synod.api.format.Feature;
import io.synod.api.host.CopyMove;
import io.synod.api.host.GroupId;
import io.synod.api.host.GroupPlan;
import io.synod.api.host.GroupSpec;
import io.synod.api.host.HostChange;
import io.synod.api.message.HostMessage;
import io.synod.api.model.NodeId;
import io.synod.api.node.UpgradeStatus;
import io.synod.host.directory.Copy;
import io.synod.host.directory.Directory;
import io.synod.host.directory.Entries;
import io.synod.host.directory.Forecast;
import io.synod.host.directory.GroupEntry;
import io.synod.host.directory.HostEntry;
import io.synod.host.directory.Order;
import io.synod.host.directory.Placer;
import io.synod.host.directory.Shape;
import io.synod.host.directory.Wire;
import io.synod.host.directory.Zones;
import io.synod.peers.timing.Durations;
import java.io.DataInputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Carries out what applications and operators ask for, with orders to the placement service. */
public final class Administration {
  /** The time-out of a request, counted from when it leaves the queue. */
  static final long TIMEOUT_NANOS = 3 * Durations.PATIENCE;
  /** Hosts that start together find each other within this time. */
  private static final long GATHER_NANOS = Durations.PATIENCE;
  private static final int MAX_WAITING = 100_000;

  private final HostContext context;
  private final Entries entries;
  private final Calls calls;
  private final Registration registration;
  private final Supplier<Placer.Absences> hosts;
  private final HostPeers peers;
  private final GroupJudge judge;
  private final ClusterLevel level;
  private final Orders orders;
  private final Queue<Runnable> waiting = new ArrayDeque<>();
  private final List<BooleanSupplier> conditions = new ArrayList<>();
  private final Window window = new Window();
  private final long startedAt;
  private int running;

  /**
   * A group to create.
   *
   * @param token a random number, under which a backup for the group can be found
   */
  public record NewGroup(GroupSpec spec, Shapes shapes, long token, boolean restored) {}

  /** The shapes that a new group can have. Does not block. */
  public interface Shapes {
    /**
     * The shape for a cluster of {@code hosts}; {@code resolved} says whether its level stores
     * resolved variants. Refuses with an IllegalArgumentException.
     */
    Shape of(int hosts, boolean resolved);
  }

  /** Another shape for a group that had this entry; see {@link Order.Reshape}. */
  public record NewShape(GroupEntry group, Shape shape, boolean durable) {}

  Administration(HostContext context, Entries entries, Calls calls, Registration registration,
      Supplier<Placer.Absences> hosts, HostPeers peers, GroupJudge judge, ClusterLevel level) {
    this.level = level;
    this.peers = peers;
    this.judge = judge;
    this.context = context;
    this.entries = entries;
    this.calls = calls;
    this.registration = registration;
    this.hosts = hosts;
    this.orders = new Orders(context, entries, hosts, peers, judge);
    this.startedAt = context.clock().nanos();
  }

  public void create(NewGroup group, Request<GroupId> request) {
    String name = group.spec().name();
    begin(request, job -> job.when(
        () -> hasHostsFor(group.spec(), group.restored()) && !level.isRising(),
        () -> job.order(orders.of(group), () -> entries.group(name).ifPresentOrElse(
            created -> awaitLeader(job, created.id()),
            () -> job.failed(new IllegalStateException(name + " was deleted meanwhile"))))));
  }

  /** Done when that group has a leader. */
  public void await(String name, Request<GroupId> request) {
    begin(request, job -> awaitLeader(job, orders.group(name).id()));
  }

  /** The zones that such a group could have, once the hosts for it are there. */
  public void zones(GroupSpec spec, Request<Zones> request) {
    begin(request, job -> job.when(() -> hasHostsFor(spec, false), () -> job.done(zones())));
  }

  public Zones zones() {
    return Zones.of(entries, hosts.get().live());
  }

  /** Just after a start, hosts that are about to register must not be left out. */
  private boolean hasHostsFor(GroupSpec spec, boolean restored) {
    List<HostEntry> known = entries.hosts();
    Set<NodeId> live = hosts.get().live();
    if (restored && known.stream().map(HostEntry::name)
        .anyMatch(host -> !live.contains(host) && !peers.downFor(GATHER_NANOS).contains(host))) {
      return false; // a restore keeps new hosts so busy that one may seem to be down for a moment
    }
    return context.clock().nanos() - startedAt >= GATHER_NANOS
        || known.size() >= Math.max(context.founders().size(), spec.copies())
        && known.stream().map(HostEntry::name).collect(Collectors.toCollection(TreeSet::new))
            .equals(live);
  }

  /**
   * Carries out the order; false, without asking the placement service, while the level has no
   * constants.
   */
  public void define(Order.Define order, Request<Boolean> request) {
    if (entries.has(Feature.CONSTANTS) || level.isRising()) {
      begin(request, job -> job.order(order, () -> job.done(true)));
    } else {
      request.done(false);
    }
  }

  private void awaitLeader(Job<GroupId> job, GroupId id) {
    calls.repeat(then -> {
      Optional<Copy> asked = entries.group(id.name()).filter(group -> group.id().equals(id))
          .flatMap(group -> group.layout().copies().stream()
              .filter(copy -> hosts.get().live().contains(copy.host())).findFirst());
      asked.ifPresentOrElse(
          copy -> calls.host(
              copy.host(), HostMessage.Call.Kind.AWAIT, Wire.number(copy.number()), then),
          () -> then.accept(
              Calls.answer(0, HostMessage.Answer.Status.UNKNOWN, "no replica is up")));
    }, job::hasTime, answer -> {
      if (answer.status() == HostMessage.Answer.Status.DONE) {
        job.done(id);
      } else {
        job.failed(new IllegalStateException("the group " + id.name() + " exists, but has no"
            + " leader: " + Calls.reason(answer) + ". A new group needs all its hosts once; if one"
            + " is gone, delete the group with force, and create it again"));
      }
    });
  }

  /** The latest entries of these groups, if their shapes can be changed. */
  public void changeable(List<String> names, Request<List<GroupEntry>> request) {
    begin(request, job -> job.current(() -> {
      if (!entries.has(Feature.STORED_VARIANTS)) {
        throw new IllegalArgumentException(Feature.STORED_VARIANTS.refusal("changing a group"));
      }
      job.done(names.stream().map(orders::resolved).toList());
    }));
  }

  /** Plans the new shapes, and refuses all if one of them would be refused. */
  public void plan(List<NewShape> shapes, Request<List<GroupPlan>> request) {
    begin(request, job -> job.current(() -> {
      Directory trial = Directory.trial(entries);
      job.done(shapes.stream().map(shape -> judge.plan(trial, orders.of(shape))).toList());
    }));
  }

  /** Gives a group a new shape, which must have passed {@link #plan}. */
  public void reshape(NewShape shape, Request<Void> request) {
    begin(request, job -> job.order(orders.of(shape), () -> job.done(null)));
  }

  /** Carries out a change that leaves the shapes of groups alone. */
  public void change(HostChange change, Request<Void> request) {
    begin(request, job -> job.current(() -> {
      if (change instanceof HostChange.Delete delete) {
        GroupEntry group = orders.group(delete.group());
        if (delete.force()) {
          erase(job, group);
        } else {
          new DeletionConsent(group.id(), entries, calls, () -> hosts.get().live())
              .ask(context.clock(), () -> erase(job, group), job::failed);
        }
      } else {
        make(job, change);
      }
    }));
  }

  /** Each host may ask for its own replica, so a change that has lost a race is made again. */
  private void make(Job<Void> job, HostChange change) {
    Order order = withinLevel(orders.of(change));
    if (!(order instanceof Order.Place place) || place.placement().isEmpty()) {
      job.order(order, () -> job.done(null));
      return;
    }
    job.ask(HostMessage.Call.Kind.COMMAND, order, () -> job.done(null), why -> job.current(() -> {
      if (job.hasTime() && entries.group(place.group().name())
          .filter(now -> now.id().equals(place.group()) && now.version() != place.version())
          .isPresent()) {
        make(job, change);
      } else {
        job.failed(why);
      }
    }));
  }

  /**
   * Reads the entry again: while the group was asked for consent, it may have moved, or another
   * group may have got its name.
   */
  private void erase(Job<Void> job, GroupEntry asked) {
    GroupId id = asked.id();
    List<Copy> copies =
        entries.group(id.name()).filter(now -> now.id().equals(id)).orElse(asked).layout().all();
    job.order(new Order.Delete(id), () -> awaitEnd(job, copies));
  }

  /** Until its hosts hear of it, a deleted group would acknowledge commands that are then lost. */
  private void awaitEnd(Job<Void> job, List<Copy> copies) {
    List<Copy> live =
        copies.stream().filter(copy -> hosts.get().live().contains(copy.host())).toList();
    if (live.isEmpty()) {
      job.done(null);
      return;
    }
    Copy first = live.get(0);
    calls.repeat(then -> calls.host(
            first.host(), HostMessage.Call.Kind.GONE, Wire.number(first.number()), then),
        () -> job.hasTime() && hosts.get().live().contains(first.host()),
        answer -> awaitEnd(job, live.subList(1, live.size())));
  }

  /** Deletes that generation without asking it, and never a later one of the same name. */
  public void delete(GroupId id, Request<Void> request) {
    begin(request, job -> job.order(new Order.Delete(id), () -> job.done(null)));
  }

  /** Done when this host knows all changes that were made before. */
  public void catchUp(Request<Void> request) {
    begin(request, job -> job.current(() -> job.done(null)));
  }

  public void plan(HostChange change, Request<List<CopyMove>> request) {
    plan(() -> orders.of(change), request);
  }

  public void plan(NewGroup group, Request<List<CopyMove>> request) {
    plan(() -> orders.of(group), request);
  }

  private void plan(Supplier<Order> order, Request<List<CopyMove>> request) {
    begin(request, job -> job.current(
        () -> job.done(Forecast.of(entries, hosts.get(), judge, withinLevel(order.get())))));
  }

  /**
   * Refuses an order above the cluster's level. The placement service would accept it if all hosts
   * could read it, and they could then no longer roll back.
   */
  private Order withinLevel(Order order) {
    int needed = Wire.levelOf(order.encode());
    if (needed > entries.level()) {
      throw new IllegalArgumentException(Feature.refusal("this change", needed));
    }
    return order;
  }

  public UpgradeStatus upgradeStatus() {
    return level.status(peers.liveness().live());
  }

  public void finalizeUpgrade(Request<UpgradeStatus> request) {
    begin(request, job -> job.current(() -> {
      upgradeStatus().obstacle().ifPresent(why -> {
        throw new IllegalArgumentException("nothing was changed: " + why);
      });
      job.ask(HostMessage.Call.Kind.COMMAND, Entries.raising(Feature.HIGHEST_LEVEL),
          () -> job.done(upgradeStatus()));
    }));
  }

  private <T> void begin(Request<T> request, Consumer<Job<T>> body) {
    if (waiting.size() >= MAX_WAITING) {
      request.failed(new IllegalArgumentException(MAX_WAITING + " changes wait already"));
      return;
    }
    waiting.add(() -> {
      Job<T> job = new Job<>(request);
      job.when(() -> registration.isCurrent() && awaitedFounder().isEmpty() && !level.isRising(),
          () -> body.accept(job));
    });
    check();
  }

  /**
   * A founder that runs, but has not registered yet, while the only group is the placement service.
   * The cluster has no level until then, so a group would get too few replicas, and could not grow.
   */
  private Optional<NodeId> awaitedFounder() {
    return entries.members().stream().filter(name -> entries.size() == 1
        && entries.host(name).isEmpty() && peers.liveness().hosts().containsKey(name)
        && !peers.downFor(GATHER_NANOS).contains(name)).findFirst();
  }

  /** Called regularly, and when the directory has changed. */
  void check() {
    while (running < window.size() && !waiting.isEmpty()) {
      running++;
      waiting.remove().run();
    }
    List<BooleanSupplier> due = List.copyOf(conditions);
    conditions.clear();
    due.stream().filter(condition -> !condition.getAsBoolean()).toList().forEach(conditions::add);
  }

  /** One request, with its deadline. */
  private final class Job<T> implements Request<T> {
    private final Request<T> request;
    private final long deadline = context.clock().nanos() + TIMEOUT_NANOS;

    Job(Request<T> request) {
      this.request = request;
    }

    boolean hasTime() {
      return context.clock().nanos() - deadline < 0;
    }

    /** {@code then} may refuse the request with an IllegalArgumentException. */
    void when(BooleanSupplier condition, Runnable then) {
      BooleanSupplier step = () -> {
        if (condition.getAsBoolean()) {
          attempt(then);
        } else if (hasTime()) {
          return false;
        } else {
          failed(new IllegalStateException(registration.problem()
              .or(() -> awaitedFounder().map(name ->
                  name + " runs, but has not joined the placement service. Its status says why"))
              .orElse("the placement service has not answered in time")));
        }
        return true;
      };
      if (!step.getAsBoolean()) {
        conditions.add(step);
      }
    }

    private void attempt(Runnable step) {
      try {
        step.run();
      } catch (IllegalArgumentException refusal) {
        failed(refusal);
      }
    }

    /** Runs {@code then} when this host knows all changes that were made before. */
    void current(Runnable then) {
      ask(HostMessage.Call.Kind.QUERY, new Order.Version(), then);
    }

    /** Runs {@code then} when this host knows the effect of the order. */
    void order(Order order, Runnable then) {
      attempt(() -> ask(HostMessage.Call.Kind.COMMAND, withinLevel(order), then));
    }

    void ask(HostMessage.Call.Kind kind, Order order, Runnable then) {
      ask(kind, order, then, this::failed);
    }

    void ask(HostMessage.Call.Kind kind, Order order, Runnable then,
        Consumer<RuntimeException> otherwise) {
      int[] tries = new int[1];
      calls.repeat(answer -> {
        tries[0]++;
        calls.master(kind, order, answer);
      }, this::hasTime, answer -> Calls.decoded(answer, DataInputStream::readLong).ifPresentOrElse(
          version -> when(() -> entries.version() >= version, then),
          () -> otherwise.accept(failure(answer, tries[0]))));
    }

    /** After a try without an answer, the order may be refused just because it has had effect. */
    private RuntimeException failure(HostMessage.Answer answer, int tries) {
      if (answer.status() != HostMessage.Answer.Status.REFUSED) {
        return new IllegalStateException("the placement service has not answered in time ("
            + Calls.reason(answer) + "), so the change may or may not be made. Start its hosts");
      }
      return tries == 1 ? new IllegalArgumentException(Calls.reason(answer))
          : new IllegalStateException("a first try has had no answer, and the next is refused: "
              + Calls.reason(answer));
    }

    @Override
    public void done(T result) {
      end();
      request.done(result);
    }

    @Override
    public void failed(RuntimeException why) {
      end();
      request.failed(why);
    }

    private void end() {
      running--;
      window.ended(context.clock().nanos() - deadline + TIMEOUT_NANOS);
      context.environment().post(Administration.this::check);
    }
  }
}
