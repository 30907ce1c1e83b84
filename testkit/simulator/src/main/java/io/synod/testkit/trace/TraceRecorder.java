package io.synod.testkit.trace;

import io.synod.api.message.BroadcastMessage;
import io.synod.api.message.Message;
import io.synod.api.message.RegisterMessage;
import io.synod.api.model.Ballot;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.Phase1c;
import io.synod.api.model.Value;
import io.synod.api.replication.ReadMode;
import io.synod.api.storage.DurableRecord;
import io.synod.testkit.oracle.Command;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Observer;
import io.synod.testkit.oracle.Violation;
import io.synod.testkit.oracle.history.BallotHistory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Converts the calls of observers to the events of a trace. Must be called before the oracles, so
 * that a violation is recorded after its cause.
 */
public final class TraceRecorder implements Observer, WorldObserver,
    BallotHistory.ChosenListener {
  private final TraceContext world;
  private final Consumer<TraceEvent> sink;
  private final InFlight inFlight = new InFlight();
  private final Map<NodeId, Long> decided = new TreeMap<>();
  private final Map<NodeId, Ballot> led = new TreeMap<>();
  private final PassiveAnswers passive = new PassiveAnswers();
  private List<String> nodes = List.of();
  private List<String> cut = List.of();

  /** Provides information about the run. */
  public interface TraceContext {
    /** Virtual nanoseconds. */
    long now();

    /** How many nodes there are. */
    int nodes();

    /** The node with that index. */
    NodeId node(int index);

    /** Whether that direction of a link is cut at the moment. */
    boolean cut(int from, int to);
  }

  /** Passes each event to {@code sink} immediately. */
  public TraceRecorder(TraceContext world, Consumer<TraceEvent> sink) {
    this.world = world;
    this.sink = sink;
  }

  @Override
  public void began(String variant, long seed) {
    nodes = IntStream.range(0, world.nodes()).mapToObj(i -> world.node(i).name()).toList();
    sink.accept(
        new TraceEvent.Run(world.now(), TraceEvent.Run.FORMAT, variant, seed, nodes));
  }

  @Override
  public void started(NodeRun run) {
    decided.remove(run.node());
    emit(new TraceEvent.Started(world.now(), run.node().name(), run.number()));
  }

  @Override
  public void stopped(NodeRun run) {
    emit(new TraceEvent.Stopped(world.now(), run.node().name(), run.number()));
  }

  @Override
  public void recovered(NodeRun run, DurableRecord record) {
    emit(new TraceEvent.Recovered(world.now(), run.node().name(), content(record)));
    acceptor(run, record);
  }

  private void acceptor(NodeRun run, DurableRecord record) {
    if (record instanceof DurableRecord.RegisterCopy copy) {
      emit(new TraceEvent.Copied(world.now(), run.node().name(), copy.name(),
          copy.tag().toString(), Integer.toHexString(Arrays.hashCode(copy.value()))));
    }
    AcceptorRecords.changed(world.now(), run.node().name(), record).ifPresent(this::emit);
  }

  @Override
  public void persisted(NodeRun run, DurableRecord record) {
    emit(new TraceEvent.Persisted(world.now(), run.node().name(), content(record)));
    acceptor(run, record);
    if (record instanceof DurableRecord.DecidedUpTo mark) {
      decided(run.node(), mark.upTo());
    } else if (record instanceof DurableRecord.Activated activated) {
      emit(new TraceEvent.Active(world.now(), run.node().name(), activated.era().number(),
          activated.configuration().ids().stream().map(NodeId::name).toList()));
    }
  }

  @Override
  public void forced(NodeRun run, DurableRecord record) {
    emit(new TraceEvent.Forced(world.now(), run.node().name(), content(record)));
  }

  @Override
  public void sent(NodeRun from, NodeId to, Message message) {
    TraceEvent.Content content = content(message);
    NodeId node = from.node();
    long id = inFlight.sent(node.name(), to.name(), content);
    emit(new TraceEvent.Sent(world.now(), node.name(), to.name(), id, content));
    if (!nodes.contains(to.name())) {
      passive.asked(to, message);
    }
    if (message instanceof RegisterMessage register) {
      registerState(node, register);
    } else if (message instanceof BroadcastMessage.Decided claim) {
      decided(node, claim.upTo());
    }
  }

  private void registerState(NodeId node, RegisterMessage message) {
    String ballot = message.ballot().toString();
    if (message instanceof RegisterMessage.Promise) {
      emit(new TraceEvent.Promised(world.now(), node.name(), ballot));
    } else if (message instanceof RegisterMessage.Accepted accepted) {
      emit(new TraceEvent.Voted(world.now(), node.name(), ballot, accepted.upTo().number()));
    } else if (message instanceof RegisterMessage.Accept accept) {
      decided(node, accept.decided());
    } else if (message instanceof RegisterMessage.StartBallot startBallot
        && !startBallot.ballot().equals(led.put(node, startBallot.ballot()))) {
      emit(leads(node, startBallot.phase1c()));
    }
  }

  private TraceEvent.Leads leads(NodeId node, Phase1c phase1c) {
    return new TraceEvent.Leads(
        world.now(), node.name(), phase1c.ballot().toString(), phase1c.era().number(),
        phase1c.firstUndecided().number(),
        phase1c.safeValues().stream().map(Value::toString).toList());
  }

  @Override
  public void passiveSaid(NodeId node, NodeRun to, Message message) {
    TraceEvent.Content content = content(message);
    long id = inFlight.sent(node.name(), to.node().name(), content);
    emit(new TraceEvent.Sent(world.now(), node.name(), to.node().name(), id, content));
    passive.answered(world.now(), node, message).ifPresent(this::emit);
  }

  @Override
  public void chosen(Ballot ballot, long instance, Value value) {
    emit(new TraceEvent.Chosen(world.now(), ballot.toString(), instance, String.valueOf(value)));
  }

  private void decided(NodeId node, InstanceId upTo) {
    if (upTo.number() > decided.getOrDefault(node, 0L)) {
      decided.put(node, upTo.number());
      emit(new TraceEvent.Decided(world.now(), node.name(), upTo.number()));
    }
  }

  @Override
  public void received(NodeRun to, NodeId from, Message message) {
    TraceEvent.Content content = content(message);
    String node = to.node().name();
    long id = inFlight.arrived(from.name(), node, content);
    emit(new TraceEvent.Received(world.now(), node, from.name(), id, content));
  }

  @Override
  public void lost(int from, int to, Message message, String reason) {
    TraceEvent.Content content = content(message);
    String node = world.node(from).name();
    String peer = world.node(to).name();
    long id = inFlight.arrived(node, peer, content);
    emit(new TraceEvent.Lost(world.now(), node, peer, id, reason, content));
  }

  @Override
  public void delivered(NodeRun run, InstanceId instance, Value value) {
    decided(run.node(), instance);
    emit(new TraceEvent.Delivered(
        world.now(), run.node().name(), instance.number(), value.toString()));
  }

  @Override
  public void installed(NodeRun run, InstanceId last) {
    emit(new TraceEvent.Installed(world.now(), run.node().name(), last.number()));
  }

  @Override
  public void restored(NodeRun run, InstanceId last) {
    if (last.number() > 0) {
      installed(run, last);
    }
  }

  @Override
  public void invoked(Command command) {
    emit(new TraceEvent.Invoked(world.now(), command.toString()));
  }

  @Override
  public void acknowledged(Command command, InstanceId instance, long count) {
    emit(new TraceEvent.Acknowledged(
        world.now(), command.toString(), instance.number(), count));
  }

  @Override
  public void readInvoked(long request, ReadMode mode) {
    emit(new TraceEvent.Invoked(world.now(), "read " + request));
  }

  @Override
  public void readAnswered(long request, ReadMode mode, long count) {
    emit(new TraceEvent.Acknowledged(world.now(), "read " + request, null, count));
  }

  @Override
  public void fault(String name) {
    emit(new TraceEvent.Fault(world.now(), name));
  }

  @Override
  public void healed() {
    cut = List.of();
    emit(new TraceEvent.Heal(world.now(), true));
  }

  @Override
  public void violated(Violation violation) {
    emit(new TraceEvent.Violated(
        world.now(), violation.property(), violation.first(), violation.second()));
  }

  /**
   * Changes of links are not reported. They are noticed here, at the next event, which is exact
   * enough because nothing has happened in between.
   */
  private void emit(TraceEvent event) {
    List<String> now = cutLinks();
    if (!now.equals(cut)) {
      cut = now;
      sink.accept(now.isEmpty()
          ? new TraceEvent.Heal(world.now(), false)
          : new TraceEvent.Partition(world.now(), now));
    }
    sink.accept(event);
  }

  private List<String> cutLinks() {
    List<String> links = new ArrayList<>();
    for (int from = 0; from < world.nodes(); from++) {
      for (int to = 0; to < world.nodes(); to++) {
        if (world.cut(from, to)) {
          links.add(world.node(from) + ">" + world.node(to));
        }
      }
    }
    return links;
  }

  private static TraceEvent.Content content(Object messageOrRecord) {
    return Contents.of((Record) messageOrRecord);
  }
}
