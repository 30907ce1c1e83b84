package io.synod.testkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.membership.Change;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.membership.Seat;
import io.synod.api.message.Message;
import io.synod.api.message.RegisterMessage;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.peers.retransmission.VoteDelivery;
import io.synod.reconfig.change.ReconfigurationClient;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.testkit.diagram.Diagram;
import io.synod.testkit.diagram.DiagramRange;
import io.synod.testkit.diagram.ManualPictures;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Observer;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.trace.TraceEvent;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The pictures of the variants and of a change of era show what the current code does. */
@Tag("slow")
class VariantDiagramsTest {
  /** Of messages in the picture of a change. */
  private static final int MOST = 80;
  private static final long BEGIN = 400 * EventSimulator.MILLI;
  private static final Set<String> PHASE_1C = Set.of("StartBallot", "BallotStarted");

  /** What the pictures show. */
  enum Scene {
    COMMAND("a command"),
    LEADER("the leader fails while a command is under way"),
    MEMBERS("a member is replaced");

    private final String title;

    Scene(String title) {
      this.title = title;
    }
  }

  /** Kills the leader when the first other acceptor votes, or replaces a member. */
  @SuppressWarnings("deprecation") // ReconfigurationClient is deprecated only for users
  private static final class Play implements RunScript, Observer, ReconfigurationClient.Listener {
    private final Scene scene;
    private EventSimulator simulator;
    private List<SimulatedNode> nodes;
    private boolean done;

    Play(Scene scene) {
      this.scene = scene;
    }

    @Override
    public void begin(EventSimulator runs, List<SimulatedNode> all) {
      simulator = runs;
      nodes = all;
      if (scene == Scene.MEMBERS) {
        simulator.after(BEGIN, this::replace);
      }
    }

    private SimulatedNode leader() {
      return nodes.stream().filter(SimulatedNode::leading).findFirst().orElseThrow();
    }

    private void replace() {
      if (nodes.stream().noneMatch(SimulatedNode::leading)) {
        simulator.after(BEGIN / 4, this::replace);
        return;
      }
      SimulatedNode leader = leader();
      var configuration = leader.eras().configurations().get(leader.eras().active());
      NodeId comes = nodes.get(nodes.size() - 1).id();
      List<Seat> seats = new ArrayList<>();
      NodeId leaves = configuration.ids().stream()
          .filter(id -> !id.equals(leader.id()) && id.name().startsWith("n"))
          .reduce((first, second) -> second).orElseThrow();
      for (Member member : configuration.members()) {
        seats.add(member.id().equals(leaves)
            ? new Seat(comes, URI.create("node://" + comes + ":1"), member.role())
            : new Seat(member.id(), member.acceptor(), member.role()));
      }
      leader.event(() -> leader.process().membership()
          .change(Optional.empty(), new Change.SetMembers(seats), this));
    }

    /** At this moment a vote exists that the leader does not know yet. */
    @Override
    public void sent(NodeRun from, NodeId to, Message message) {
      if (!from.node().equals(to)) {
        answered(message);
      }
    }

    @Override
    public void passiveSaid(NodeId passive, NodeRun to, Message message) {
      answered(message);
    }

    private void answered(Message message) {
      boolean vote = message instanceof RegisterMessage.Accepted
          || message instanceof RegisterMessage.BallotStarted; // with the value of a 1c
      if (scene == Scene.LEADER && vote && !done
          && simulator.now() > BEGIN) {
        done = true;
        simulator.after(0, leader()::crash);
      }
    }

    @Override
    public void doing(String what) {}

    @Override
    public void done(ChangeOutcome outcome) {
      assertThat(outcome).isInstanceOf(ChangeOutcome.Active.class);
    }
  }

  static Stream<Arguments> pictures() {
    Stream<Arguments> withLog = Variants.names().stream().flatMap(
        variant -> Stream.of(Scene.values()).map(scene -> Arguments.of(variant, scene)));
    return Stream.concat(withLog, Stream.of(Arguments.of(Variants.ABD, Scene.COMMAND)));
  }

  @ParameterizedTest
  @MethodSource("pictures")
  void theDiagramsInTheDocumentationAreUpToDate(String variant, Scene scene) throws IOException {
    List<TraceEvent> trace = trace(variant, scene);
    boolean longChange =
        scene == Scene.MEMBERS && VariantTraits.of(new Variants().named(variant)).hasPassive();
    List<TraceEvent> events = longChange ? onlyTheChange(trace) : trace;

    boolean idleWitness = scene == Scene.COMMAND && variant.equals(Variants.WITNESS);
    DiagramRange range = range(scene, events, idleWitness ? witnessRests(events) : BEGIN);
    Diagram diagram = Diagram.of(events, range).title(variant + ": " + scene.title);
    String picture = (scene == Scene.COMMAND ? diagram : diagram.withoutCommands()).svg();

    if (scene == Scene.MEMBERS) {
      assertThat(picture).as("the 1c, and the era that it starts").contains(">1c (", ">era 1: ");
    }
    ManualPictures.assertUpToDate(
        "variants/" + variant + "-" + scene.name().toLowerCase(Locale.ROOT), picture);
  }

  @Test
  void thePictureOfAChangeOfEraIsUpToDate() throws IOException {
    ManualPictures.assertUpToDate(
        "era-change", EraChart.of(trace("multi-paxos", Scene.MEMBERS)).svg());
  }

  private static List<TraceEvent> trace(String variant, Scene scene) {
    List<TraceEvent> events = new ArrayList<>();
    SimulationReport report = simulation(variant, scene).trace(events::add).run();
    assertThat(report.firstViolation()).as(report.toString()).isEmpty();
    return events;
  }

  /** Commands go on while the new era becomes active, and would push its 1c off the picture. */
  private static List<TraceEvent> onlyTheChange(List<TraceEvent> events) {
    long next = all(events, TraceEvent.Leads.class).filter(each -> each.era() > 0)
        .findFirst().orElseThrow().first();
    return events.stream().filter(event -> instanceOf(event) < next).toList();
  }

  /** The instance that this event helps to decide or to learn; 0 if there is none. */
  private static long instanceOf(TraceEvent event) {
    if (event instanceof TraceEvent.Carrying message
        && !PHASE_1C.contains(message.content().type())) {
      return Objects.requireNonNullElse(message.content().first(), 0L);
    }
    return event instanceof TraceEvent.Chosen chosen ? chosen.instance()
        : event instanceof TraceEvent.Decided decided ? decided.upTo() : 0;
  }

  private static Simulation simulation(String variant, Scene scene) {
    if (variant.equals(Variants.ABD)) {
      return Simulation.of(new Variants().abd()).nodes(3).seconds(1).load(1, 20).seed(3)
          .faults(EnumSet.noneOf(FaultKind.class));
    }
    Play play = new Play(scene);
    int nodes = variant.equals(Variants.WITNESS) ? 2 : 3;
    Variant drawn = new Variants().named(variant).with(VoteDelivery.LEARN, "leader");
    // While the states are compared, so many commands would follow that they hide the change.
    return Simulation.of(scene == Scene.MEMBERS
            ? drawn.with(ReplicationSettings.VERIFY_EVERY, Duration.ZERO) : drawn)
        .nodes(nodes).candidates(scene == Scene.MEMBERS ? nodes + 1 : nodes)
        .seconds(scene == Scene.LEADER ? 4 : 1.5).load(1, 60).seed(3)
        .faults(EnumSet.noneOf(FaultKind.class)).observe(play).script(play, false);
  }

  /** The witness also votes for a while if the first phase 1 had to be repeated. */
  private static long witnessRests(List<TraceEvent> events) {
    return all(events, TraceEvent.Sent.class)
        .filter(each -> each.peer().equals("d1") && each.content().type().equals("Accept"))
        .mapToLong(TraceEvent::at).max().orElse(BEGIN);
  }

  private static DiagramRange range(Scene scene, List<TraceEvent> events, long commandAfter) {
    return switch (scene) {
      case COMMAND -> {
        if (events.stream().noneMatch(TraceEvent.Invoked.class::isInstance)) {
          yield DiagramRange.between(BEGIN, BEGIN + 15 * EventSimulator.MILLI); // registers
        }
        TraceEvent.Acknowledged answer = all(events, TraceEvent.Acknowledged.class)
            .filter(each -> each.instance() != null && isAlone(events, each))
            .filter(each -> invoked(events, each) > commandAfter)
            .findFirst().orElseThrow();
        yield DiagramRange.between(invoked(events, answer), known(events, answer.instance()));
      }
      case LEADER -> {
        long crash = first(events, BEGIN, TraceEvent.Stopped.class::isInstance);
        TraceEvent.Leads leader = all(events, TraceEvent.Leads.class)
            .filter(each -> each.at() >= crash).findFirst().orElseThrow();
        yield DiagramRange.between(
            crash - 4 * EventSimulator.MILLI, known(events, leader.first()));
      }
      case MEMBERS -> {
        long active =
            first(events, BEGIN, event -> event instanceof TraceEvent.Active now && now.era() > 0);
        yield new DiagramRange(BEGIN, active + 6 * EventSimulator.MILLI, MOST, true);
      }
    };
  }

  private static <T extends TraceEvent> Stream<T> all(List<TraceEvent> events, Class<T> type) {
    return events.stream().filter(type::isInstance).map(type::cast);
  }

  /** When the client has submitted the command that is answered. */
  private static long invoked(List<TraceEvent> events, TraceEvent.Acknowledged answer) {
    return all(events, TraceEvent.Invoked.class)
        .filter(each -> each.text().equals(answer.text())).findFirst().orElseThrow().at();
  }

  /** Whether nothing else is chosen during that command, and nothing is refused. */
  private static boolean isAlone(List<TraceEvent> events, TraceEvent.Acknowledged answer) {
    long from = invoked(events, answer);
    return from >= BEGIN && all(events, TraceEvent.Chosen.class)
        .filter(each -> each.at() >= from && each.at() <= answer.at()).count() == 1
        && all(events, TraceEvent.Sent.class)
            .filter(each -> each.at() >= from && each.content().type().equals("Nack"))
            .findFirst().filter(each -> each.at() <= known(events, answer.instance())).isEmpty();
  }

  /** Shortly after the leader has told others, if they run, that this instance is decided. */
  private static long known(List<TraceEvent> events, long instance) {
    return all(events, TraceEvent.Decided.class).filter(each -> each.upTo() >= instance).skip(1)
        .findFirst().orElseThrow().at() + 4 * EventSimulator.MILLI;
  }

  private static long first(List<TraceEvent> events, long from, Predicate<TraceEvent> wanted) {
    return events.stream().filter(event -> event.at() >= from && wanted.test(event))
        .mapToLong(TraceEvent::at).findFirst()
        .orElseThrow(() -> new AssertionError("it does not happen after " + from + " ns"));
  }
}
