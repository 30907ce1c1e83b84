package io.synod.testkit.simulator.host;

import io.synod.api.host.GroupId;
import io.synod.api.host.GroupPlacement;
import io.synod.api.host.GroupPlan;
import io.synod.api.host.GroupSpec;
import io.synod.api.host.HostChange;
import io.synod.api.model.NodeId;
import io.synod.host.Administration;
import io.synod.host.GroupJudge;
import io.synod.host.Request;
import io.synod.host.directory.GroupEntry;
import io.synod.host.directory.HostEntry;
import io.synod.host.directory.Shape;
import io.synod.node.settings.RegisterKind;
import io.synod.testkit.simulator.Variant;
import io.synod.testkit.simulator.VariantTraits;
import io.synod.testkit.simulator.workload.Workload;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;

/** Creates, changes, moves and deletes groups, drains and adds hosts, and lets clients pause. */
final class HostOperator {
  private static final long BETWEEN_CHANGES = 2 * EventSimulator.SECOND;
  /** The further host joins within this time, or else when the faults end. */
  private static final long JOINS = 15 * EventSimulator.SECOND;
  private static final long BUSY = 2 * EventSimulator.SECOND;
  private static final long IDLE = 8 * EventSimulator.SECOND;

  /** The first group is always busy and the second one rarely. They share journals to the end. */
  private static final int LASTING = 2;
  private static final int MOST_COPIES = 5;

  private final HostWorld world;
  private final SeededRandom random;
  private final int firstVariant;
  private boolean finished;
  private boolean deletes = true;

  HostOperator(HostWorld world) {
    this.world = world;
    this.random = world.simulator.stream("operator");
    this.firstVariant = random.nextInt(world.options.variants().size());
  }

  static String name(int group) {
    return "g" + (group + 1);
  }

  /** Asks for each group, through any host. */
  void createAll() {
    IntStream.range(0, world.options.groups()).forEach(this::create);
  }

  void createMissing() {
    IntStream.range(0, world.options.groups())
        .filter(group -> world.master.entries().group(name(group)).isEmpty()).forEach(this::create);
  }

  /** Goes on with changes until {@link #finish}. */
  void start() {
    world.onGroup(group -> group.workload().ifPresent(clients -> {
      clients.start();
      if (finished) {
        group.finish();
      } else if (!group.id().name().equals(name(0))) {
        alternate(clients, random.nextBoolean());
      }
    }));
    world.simulator.after(random.nextLong(JOINS), world.hosts.get(world.options.hosts())::start);
    createAll();
    changeLater();
    if (world.options.placements().contains(GroupPlacement.MANUAL)) {
      addOrRemoveLater();
    }
    if (world.run.changesVariant()) {
      reshapeLater(world.simulator.stream("shapes of groups"));
    }
  }

  /** Moves groups instead of deleting them. */
  void keepGroups() {
    deletes = false;
  }

  /** Each client sends its last requests. */
  void finish() {
    finished = true;
    world.groups.values().forEach(SimulatedGroup::finish);
  }

  private void alternate(Workload clients, boolean idle) {
    clients.idle(idle);
    world.simulator.after(random.exponential(idle ? IDLE : BUSY), () -> alternate(clients, !idle));
  }

  private void changeLater() {
    world.simulator.after(random.exponential(BETWEEN_CHANGES), () -> {
      if (!finished) {
        change(random.nextInt(world.options.groups()));
        changeLater();
      }
    });
  }

  private void change(int group) {
    Optional<GroupEntry> entry = world.master.entries().group(name(group));
    int kind = random.nextInt(8);
    if (entry.isEmpty() || kind == 0) {
      create(group);
    } else if (kind <= 2 && group >= LASTING && deletes) {
      ask(new HostChange.Delete(name(group)));
      world.simulator.after(random.exponential(EventSimulator.SECOND), () -> create(group));
    } else if (kind <= 6) {
      move(kind < 6 ? entry.get() : world.master.entries().group(GroupEntry.MASTER.name()).get());
    } else {
      ask(world.master.entries().hosts().stream()
          .filter(host -> host.duty() == HostEntry.Duty.DRAINING).findFirst()
          .<HostChange>map(host -> new HostChange.Resume(host.name()))
          .orElseGet(() -> new HostChange.Drain(any(world.hosts).name())));
    }
  }

  private void reshapeLater(SeededRandom draws) {
    world.simulator.after(draws.exponential(BETWEEN_CHANGES / 2), () -> {
      if (!finished) {
        world.master.entries().group(name(draws.nextInt(world.options.groups())))
            .filter(group -> group.shape().resolved().isPresent())
            .ifPresent(group -> reshape(group, otherShape(group.shape(), draws)));
        reshapeLater(draws);
      }
    });
  }

  /** Any variant of the run with the same stores, any size, and sometimes other quorums. */
  private Shape otherShape(Shape now, SeededRandom draws) {
    Variant old = world.shapes.variant(now);
    Variant variant = draws.shuffled(world.options.variants()).stream()
        .filter(other -> RegisterKind.of(other.register()).fits(RegisterKind.of(old.register()))
            && other.passive().equals(old.passive())
            && GroupVariants.shape(other).passives().equals(now.passives()))
        .findFirst().orElse(old);
    VariantTraits traits = VariantTraits.of(variant);
    int most = Math.min(MOST_COPIES, world.options.hosts() + 1);
    int copies = traits.fewestNodes() + draws.nextInt(most - traits.fewestNodes() + 1);
    boolean flexible = !traits.hasAuxiliaries() && !traits.hasPassive() && draws.nextInt(4) == 0;
    return GroupVariants.shape(variant, copies, now.passives(),
        flexible ? "flexible:read=" + (1 + draws.nextInt(copies)) : variant.quorumSpec());
  }

  /** As {@code Host.change} does: first the plan, which may refuse. */
  void reshape(GroupEntry group, Shape shape) {
    Administration.NewShape wanted = new Administration.NewShape(group, shape, true);
    this.<Void>ask("change " + group.id().name() + " to " + shape.label() + " " + shape.roles(),
        (host, then) -> host.plan(List.of(wanted), new Request<>() {
          @Override
          public void done(List<GroupPlan> passed) {
            host.reshape(wanted, then);
          }

          @Override
          public void failed(RuntimeException why) {
            then.failed(why);
          }
        }));
  }

  private void move(GroupEntry group) {
    NodeId from = any(group.layout().hosts());
    NodeId to = any(world.hosts.stream().map(SimulatedHost::name)
        .filter(host -> host.equals(from) || !group.layout().hosts().contains(host)).toList());
    ask(new HostChange.Move(group.id().name(), from, to));
  }

  private void addOrRemoveLater() {
    world.simulator.after(random.exponential(BETWEEN_CHANGES / 2), () -> {
      if (!finished) {
        random.shuffled(world.master.entries().groups()).stream()
            .filter(group -> group.layout().placement() == GroupPlacement.MANUAL).findFirst()
            .ifPresent(this::addOrRemove);
        addOrRemoveLater();
      }
    });
  }

  /** Keeps two replicas: a lone one with passive acceptors and a lease elects every second. */
  private void addOrRemove(GroupEntry group) {
    NodeId host = any(world.hosts).name();
    List<NodeId> now = group.layout().hosts();
    ask(now.contains(host) && now.size() > 2
        ? new HostChange.RemoveReplica(group.id().name(), host)
        : new HostChange.AddReplica(group.id().name(), host));
  }

  private void create(int group) {
    List<Variant> variants = world.options.variants();
    Shape shape = GroupVariants.shape(variants.get((firstVariant + group) % variants.size()));
    GroupPlacement placement =
        world.options.placements().get(group % world.options.placements().size());
    if (placement == GroupPlacement.MANUAL
        || placement == GroupPlacement.EVERY_HOST && fitsAnySize(shape)) {
      create(GroupSpec.named(name(group)).variant(shape.variant()).placement(placement), shape);
      return;
    }
    // Some begin as the groups of an earlier release do, with only the name of their variant.
    create(GroupSpec.named(name(group)).variant(shape.variant()).copies(shape.roles().size()),
        world.run.changesVariant() && group % 2 == 1 ? shape.unresolved() : shape);
  }

  private boolean fitsAnySize(Shape shape) {
    try {
      new GroupJudge(world.shapes::rulesOf).requireAnySize(shape);
      return true;
    } catch (IllegalArgumentException refusal) {
      return false;
    }
  }

  void create(GroupSpec spec, Shape shape) {
    Administration.NewGroup wanted =
        new Administration.NewGroup(spec, (hosts, resolved) -> shape, random.nextLong(), false);
    this.<GroupId>ask("create " + spec.name(), (host, then) -> host.create(wanted, then));
  }

  void ask(HostChange change) {
    this.<Void>ask(change.toString(), (host, then) -> host.change(change, then));
  }

  private <T> void ask(String what, BiConsumer<Administration, Request<T>> request) {
    List<RunningHost> running = world.running();
    if (running.isEmpty()) {
      return;
    }
    RunningHost host = any(running);
    world.log(() -> "the operator asks " + host.name() + ": " + what);
    host.ask(core -> request.accept(core.administration(), new Request<>() {
      @Override
      public void done(T result) {
        world.log(() -> what + " is done");
      }

      @Override
      public void failed(RuntimeException why) {
        world.log(() -> what + " has failed: " + why.getMessage());
      }
    }));
  }

  private <T> T any(List<T> list) {
    return list.get(random.nextInt(list.size()));
  }
}
