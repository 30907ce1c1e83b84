package io.synod.testkit.simulator;

import io.synod.api.message.Message;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.api.passive.BlockUpdate;
import io.synod.api.passive.MergedBlocks;
import io.synod.api.passive.ProcessNote;
import io.synod.api.plugin.NodeContext;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.register.PassiveAcceptors;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.StorageException;
import io.synod.passive.PassiveAcceptorProxy;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.simulator.passive.PassiveAcceptorMutation;
import io.synod.testkit.simulator.passive.PassiveAccess;
import io.synod.testkit.simulator.passive.SimulatedNote;
import io.synod.testkit.simulator.passive.SimulatedPassiveAcceptors;
import io.synod.testkit.simulator.passive.SimulatedPassiveAcceptors.Fate;
import io.synod.testkit.simulator.world.EventSimulator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The proxies of passive acceptors in one run of a node. In production each proxy has its own
 * thread.
 */
public final class PassiveAcceptorDriver implements PassiveAcceptors {
  private static final long LOOK = 100 * EventSimulator.MILLI;
  private static final long IDLE_LOOK = 60 * EventSimulator.SECOND;

  private final SimulatedPassiveAcceptors passives;
  private final NodeRun run;
  private final BooleanSupplier alive;
  private final BiConsumer<NodeId, Message> inbox;
  private final Map<NodeId, Driver> drivers = new TreeMap<>();
  private InstanceId durableHere = InstanceId.NONE;
  private InstanceId durableAtPresent = InstanceId.NONE;
  private InstanceId durableAtAll = InstanceId.NONE;
  private InstanceId durableAtMost = InstanceId.NONE;
  private NodeContext context;
  private Function<NodeContext, ConfigurationSource> sources;
  private PassiveAcceptorMutation tamper = PassiveAcceptorMutation.NONE;

  /**
   * Creates the proxies for one run of a node.
   *
   * @param alive whether this run continues
   * @param inbox passes a message of a passive acceptor to the node
   */
  PassiveAcceptorDriver(
      SimulatedPassiveAcceptors passives, NodeRun run, BooleanSupplier alive,
      BiConsumer<NodeId, Message> inbox) {
    this.passives = passives;
    this.run = run;
    this.alive = alive;
    this.inbox = inbox;
  }

  /** Sets the context from which the node is composed. */
  PassiveAcceptorDriver of(NodeContext newContext,
      Function<NodeContext, ConfigurationSource> newSources) {
    context = newContext;
    sources = newSources;
    return this;
  }

  /** Makes the node break rules at passive acceptors. */
  void tamper(UnaryOperator<PassiveAcceptorMutation> change) {
    tamper = change.apply(tamper);
  }

  @Override
  public void members(List<Member> known) {
    List<NodeId> ids = known.stream().map(Member::id).toList();
    drivers.keySet().removeIf(id -> !ids.contains(id));
    for (Member member : known) {
      if (!drivers.containsKey(member.id())) {
        Driver driver = new Driver(member);
        drivers.put(member.id(), driver);
        driver.begin();
      }
    }
  }

  @Override
  public void durablePrefix(InstanceId atAll, InstanceId atMost) {
    durableAtAll = InstanceId.max(durableAtAll, atAll);
    durableAtMost = InstanceId.max(durableAtMost, atMost);
  }

  @Override
  public void ownPrefix(InstanceId upTo) {
    durableHere = upTo;
  }

  @Override
  public void presentPrefix(InstanceId upTo) {
    durableAtPresent = upTo;
  }

  @Override
  public Optional<String> failure(NodeId id) {
    return passives.reaches(run.node(), id) ? Optional.empty() : Optional.of("it is unreachable");
  }

  @Override
  public long room() {
    return drivers.isEmpty() ? Long.MAX_VALUE
        : drivers.values().stream().mapToLong(Driver::room).min().orElseThrow();
  }

  /** Passes a message of the node to a passive acceptor; a message to an unknown one is lost. */
  void onMessage(NodeId to, Message message) {
    Driver driver = drivers.get(to);
    if (driver != null) {
      driver.passiveAcceptorProxy.onMessage(message);
      driver.drive();
    }
  }

  /** One proxy with its exchanges. */
  private final class Driver {
    private final NodeId id;
    private final PassiveAcceptorProxy passiveAcceptorProxy;
    private final PassiveAccess access;
    /** The longest time between two accesses. */
    private final long idle;
    private boolean busy;
    private long used;
    private long room = Long.MAX_VALUE;

    Driver(Member member) {
      this.id = member.id();
      this.idle = member.role() == Role.AUXILIARY ? IDLE_LOOK : 0;
      this.passiveAcceptorProxy = new PassiveAcceptorProxy(context, id, sources, this::answer);
      this.access = passives.access(run.node(), id, this::gone, tamper);
    }

    void begin() {
      if (gone()) {
        return;
      }
      if (!busy && passives.simulator().now() - used < idle) {
        room = access.room(durableAtAll);
        passiveAcceptorProxy.report();
      } else {
        passiveAcceptorProxy.look();
      }
      drive();
      passives.simulator().after(LOOK, this::begin);
    }

    private boolean gone() {
      return !alive.getAsBoolean() || drivers.get(id) != this;
    }

    long room() {
      return room == Long.MAX_VALUE ? room : room - passiveAcceptorProxy.requestedBytes();
    }

    void drive() {
      if (busy || gone()) {
        return;
      }
      if (!passiveAcceptorProxy.isOpen()) {
        busy = true;
        access.open(this::opened, () -> busy = false);
        return;
      }
      passiveAcceptorProxy.retention().durablePrefix(durableAtAll, durableAtMost);
      passiveAcceptorProxy.retention().ownPrefix(durableHere);
      passiveAcceptorProxy.retention().presentPrefix(durableAtPresent);
      passiveAcceptorProxy.retention().room(access.room(durableAtAll));
      passiveAcceptorProxy.next().ifPresentOrElse(this::exchange, this::useNoteIfDue);
    }

    private void useNoteIfDue() {
      if (!passiveAcceptorProxy.marks().isDue(passives.simulator().now())) {
        return;
      }
      busy = true;
      passives.later(() -> {
        if (gone()) {
          return;
        }
        Fate fate = passives.reaches(run.node(), id) ? passives.fate() : Fate.NOTHING_WRITTEN;
        ProcessNote note = access.note().orElseGet(() -> passives.note(run.node(), id));
        try {
          passiveAcceptorProxy.marks()
              .serve(Optional.of(SimulatedNote.suffering(note, fate)), passives.simulator().now());
          busy = false;
          drive();
        } catch (StorageException e) {
          lost();
        }
      });
    }

    private void opened(List<DurableRecord> own) {
      busy = false;
      room = access.room(durableAtAll);
      passiveAcceptorProxy.opened(passives.store(id), own);
      drive();
    }

    private void exchange(BlockUpdate update) {
      busy = true;
      access.exchange(update, this::done, this::lost);
    }

    private void done(MergedBlocks merged) {
      busy = false;
      used = passives.simulator().now();
      room = access.room(durableAtAll);
      if (!gone()) {
        passiveAcceptorProxy.done(tamper.views().apply(merged));
        drive();
      }
    }

    private void lost() {
      busy = false;
      if (!gone()) {
        passiveAcceptorProxy.lost();
        drive();
      }
    }

    private void answer(Message message) {
      passives.says(id, run, message);
      passives.simulator().after(EventSimulator.MILLI / 10, () -> {
        if (!gone()) {
          inbox.accept(id, message);
        }
      });
    }
  }
}
