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
import io.synod.api.plugin.Slot;
import io.synod.host.directory.Copy;
import io.synod.host.directory.Directory;
import io.synod.host.directory.Entries;
import io.synod.host.directory.Forecast;
import io.synod.host.directory.GroupEntry;
import io.synod.host.directory.HostChoice;
import io.synod.host.directory.HostEntry;
import io.synod.host.directory.Order;
import io.synod.host.directory.Placer;
import io.synod.host.directory.Shape;
import io.synod.host.directory.Wire;
import io.synod.host.directory.Zones;
import io.synod.host.replica.Condition;
import io.synod.node.SuccessorTokens;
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
import java.util.stream.Stream;

/** Carries out what applications and operators ask for, with orders to the master. */
public final class Administration {
  /** Of each request, from when its turn has come. */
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
     * For so many hosts, whose level may have no resolved variants. Refuses with an
     * IllegalArgumentException.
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
    this.startedAt = context.clock().nanos();
  }

  public void create(NewGroup group, Request<GroupId> request) {
    String name = group.spec().name();
    begin(request, job -> job.when(
        () -> hasHostsFor(group.spec(), group.restored()) && !level.isRising(),
        () -> job.order(order(group), () -> entries.group(name).ifPresentOrElse(
            created -> awaitLeader(job, created.id()),
            () -> job.failed(new IllegalStateException(name + " was deleted meanwhile"))))));
  }

  /** The zones that such a group could have, once the hosts for it are there. */
  public void zones(GroupSpec spec, Request<Zones> request) {
    begin(request, job -> job.when(() -> hasHostsFor(spec, false), () -> job.done(zones())));
  }

  public Zones zones() {
    return Zones.of(entries, hosts.get().live());
  }

  private Shape readable(Shape shape) {
    if (shape.hasSites() && !entries.has(Feature.GROUP_SITES)) {
      throw new IllegalArgumentException(Feature.GROUP_SITES.refusal("a group with sites"));
    }
    return shape;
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

  private Order order(NewGroup group) {
    GroupSpec spec = group.spec();
    Optional<GroupEntry> exists = entries.group(spec.name());
    int serving = (int) entries.hosts().stream()
        .filter(host -> host.duty() == HostEntry.Duty.SERVING).count();
    Shape shape = exists.flatMap(entry -> asked(entry, spec)).orElseGet(() -> group.shapes().of(
        exists.map(entry -> entry.shape().roles().size()).orElse(Math.max(1, serving)),
        entries.has(Feature.STORED_VARIANTS)));
    List<NodeId> first = spec.hosts();
    List<NodeId> live = HostChoice.offered(entries, hosts.get(),
        group.restored() && first.isEmpty() ? List.of(context.self()) : first, shape);
    if (group.restored() && first.isEmpty() && shape.roles().size() == 1) {
      live = List.of(context.self()); // naming its only host would pin it there
    } else if (group.restored() && first.isEmpty()) {
      first = List.of(context.self());
    } else if (group.restored() && !first.get(0).equals(context.self())) {
      throw new IllegalArgumentException("a restored group begins at the host that has the backup,"
          + " so " + context.self() + " must be its first host");
    }
    Shape full = exists.isEmpty() && entries.has(Feature.GROWING_GROUPS)
        ? group.shapes().of(GroupSpec.MAX_COPIES, true) : shape;
    return new Order.Create(spec.name(), readable(full), first, live,
        group.token(), group.restored(), tokenFloor(group),
        full.roles().size() - shape.roles().size());
  }

  /** A program repeats its creation at each start, also when the group has been changed since. */
  private static Optional<Shape> asked(GroupEntry group, GroupSpec spec) {
    return Stream.of(group.shape(), group.founding())
        .filter(shape -> List.of(shape.variant(), shape.label()).contains(spec.variant())
            && shape.passives().equals(spec.passives())
            && (spec.copies() == 0 || spec.copies() == shape.roles().size()
                || spec.copies() == group.layout().copies().size()))
        .findFirst();
  }

  /** A restored group needs none, because its first snapshot has a floor in every release. */
  private long tokenFloor(NewGroup group) {
    String name = group.spec().name();
    if (entries.has(Feature.TOKEN_FLOORS)) {
      return SuccessorTokens.at(context.clock().wallMillis());
    } else if (!group.restored() && entries.last(name).filter(GroupEntry::isDeleted).isPresent()) {
      throw new IllegalArgumentException(name + " would repeat the fencing tokens of the deleted"
          + " group of that name. " + Feature.TOKEN_FLOORS.refusal("Reusing a name")
          + ". Or restore a backup, or choose another name");
    }
    return 0;
  }

  /** Carries out the order; false, without asking the master, while the level has no constants. */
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
      List<GroupEntry> groups = names.stream().map(this::group).toList();
      groups.stream().filter(group -> group.shape().resolved().isEmpty()).forEach(group -> {
        throw new IllegalArgumentException(group.id().name() + " has not told the placement service"
            + " yet what it runs, for which it needs a leader. Send it a request, and try again");
      });
      job.done(groups);
    }));
  }

  /** Refuses all if one of them would be refused. */
  public void plan(List<NewShape> shapes, Request<List<GroupPlan>> request) {
    begin(request, job -> job.current(() -> {
      Directory trial = Directory.trial(entries);
      job.done(shapes.stream().map(shape -> judge.plan(trial, order(shape))).toList());
    }));
  }

  /** For a shape that has passed its plan. */
  public void reshape(NewShape shape, Request<Void> request) {
    begin(request, job -> job.order(order(shape), () -> job.done(null)));
  }

  private Order.Reshape order(NewShape wanted) {
    // An earlier release would refuse the stores of such a group.
    if (!registerOf(wanted.shape()).equals(registerOf(wanted.group().shape()))
        && !entries.has(Feature.REGISTER_SWAPS)) {
      throw new IllegalArgumentException(
          Feature.REGISTER_SWAPS.refusal("changing the register of a group"));
    }
    return new Order.Reshape(wanted.group().id(), wanted.group().revisionNumber(),
        readable(wanted.shape()),
        HostChoice.offered(entries, hosts.get(), keptFor(wanted), wanted.shape()),
        wanted.durable());
  }

  /** A group that shrinks gives up the copies at sick hosts, if it can do without them. */
  private List<NodeId> keptFor(NewShape wanted) {
    Placer.Absences now = hosts.get();
    List<NodeId> up = wanted.group().layout().all().stream().map(Copy::host).distinct()
        .filter(now.live()::contains).toList();
    List<NodeId> sound = up.stream().filter(now.usable()::contains).toList();
    return sound.size() >= wanted.shape().roles().size() && !wanted.group().layout().moving()
        && judge.mayWork(wanted.group(), copy -> sound.contains(copy.host())) ? sound : up;
  }

  private static Optional<String> registerOf(Shape shape) {
    return shape.resolved().map(variant -> variant.ofReplicas().get(Slot.REGISTER.key()));
  }

  /** Any change that needs no shape. */
  public void change(HostChange change, Request<Void> request) {
    begin(request, job -> job.current(() -> {
      if (change instanceof HostChange.Delete delete) {
        GroupEntry group = group(delete.group());
        if (delete.force()) {
          erase(job, group);
        } else {
          new DeletionConsent(group.id(), entries, calls, () -> hosts.get().live())
              .ask(context.clock(), () -> erase(job, group), job::failed);
        }
      } else {
        job.order(order(change), () -> job.done(null));
      }
    }));
  }

  /** While the group was asked, it may have moved, or another may have got its name. */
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
    plan(() -> order(change), request);
  }

  public void plan(NewGroup group, Request<List<CopyMove>> request) {
    plan(() -> order(group), request);
  }

  private void plan(Supplier<Order> order, Request<List<CopyMove>> request) {
    begin(request, job -> job.current(
        () -> job.done(Forecast.of(entries, hosts.get(), judge, withinLevel(order.get())))));
  }

  /** The master would take it if all hosts could read it, and that would end their way back. */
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

  private Order order(HostChange change) {
    if (change instanceof HostChange.Delete c) {
      return new Order.Delete(group(c.group()).id());
    } else if (change instanceof HostChange.Move c) {
      return move(c);
    } else if (change instanceof HostChange.Lead c) {
      return lead(c);
    } else if (change instanceof HostChange.Unpin c) {
      return new Order.Unpin(group(c.group()).id(), group(c.group()).version());
    } else if (change instanceof HostChange.Drain c) {
      return assign(c.host(), HostEntry.Duty.DRAINING);
    } else if (change instanceof HostChange.Resume c) {
      return assign(c.host(), HostEntry.Duty.SERVING);
    }
    NodeId host = ((HostChange.Remove) change).host();
    if (hosts.get().live().contains(host)) {
      throw new IllegalArgumentException(host + " still runs: drain it, and stop it");
    }
    return assign(host, HostEntry.Duty.REMOVED);
  }

  private Order move(HostChange.Move move) {
    GroupEntry group = group(move.group());
    List<NodeId> wanted = new ArrayList<>(group.layout().hosts());
    int position = wanted.indexOf(move.from());
    if (position < 0 || !move.to().equals(move.from()) && wanted.contains(move.to())) {
      throw new IllegalArgumentException("no replica of " + move.group() + " can move from "
          + move.from() + " to " + move.to() + ": its hosts are " + wanted);
    }
    new HostChoice(entries, entries.loads(), hosts.get().live()).require(move.to(), group.shape());
    requireSound(move.to(), "a replica of " + move.group());
    wanted.set(position, move.to());
    return new Order.Place(group.id(), group.version(), wanted, position, group.layout().leader(),
        !group.isMaster() && !move.to().equals(move.from()));
  }

  private Order lead(HostChange.Lead lead) {
    GroupEntry group = group(lead.group());
    List<NodeId> all = group.layout().hosts();
    List<NodeId> able = all.stream()
        .filter(host -> group.shape().roles().get(all.indexOf(host)).leads()
            && hosts.get().live().contains(host)
            && entries.host(host).filter(its -> its.duty() == HostEntry.Duty.SERVING).isPresent())
        .toList();
    if (!able.contains(lead.host())) {
      throw new IllegalArgumentException(lead.host() + " cannot lead " + lead.group() + ": that"
          + " needs a host that is up and not drained, with a replica that is no auxiliary. Name"
          + " one of " + able + ", or move a replica first");
    }
    requireSound(lead.host(), "the leadership of " + lead.group());
    return new Order.Place(
        group.id(), group.version(), all, -1, all.indexOf(lead.host()), !group.isMaster());
  }

  private void requireSound(NodeId host, String what) {
    Condition condition = peers.liveness().conditionOf(host);
    if (condition.isSick()) {
      throw new IllegalArgumentException(host + " cannot take " + what + " now. Name another host,"
          + " or remove the cause. It says: " + condition.text());
    }
  }

  private Order assign(NodeId name, HostEntry.Duty duty) {
    HostEntry host = entries.host(name).orElseThrow(() -> HostChoice.unknown(name, entries));
    return new Order.Assign(name, host.version(), duty);
  }

  private GroupEntry group(String name) {
    return entries.group(GroupId.checkedName(name))
        .orElseThrow(() -> new IllegalArgumentException(entries.last(name).isPresent()
            ? "the group " + name + " is deleted" : "no group is named " + name));
  }

  private <T> void begin(Request<T> request, Consumer<Job<T>> body) {
    if (waiting.size() >= MAX_WAITING) {
      request.failed(new IllegalArgumentException(MAX_WAITING + " changes wait already"));
      return;
    }
    waiting.add(() -> {
      Job<T> job = new Job<>(request);
      job.when(() -> registration.isCurrent() && !level.isRising(), () -> body.accept(job));
    });
    check();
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
          failed(new IllegalStateException(
              registration.problem().orElse("the placement service has not answered in time")));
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
      int[] tries = new int[1];
      calls.repeat(answer -> {
        tries[0]++;
        calls.master(kind, order, answer);
      }, this::hasTime, answer -> Calls.decoded(answer, DataInputStream::readLong).ifPresentOrElse(
          version -> when(() -> entries.version() >= version, then),
          () -> failed(failure(answer, tries[0]))));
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
