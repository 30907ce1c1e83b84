package io.synod.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.synod.api.message.BroadcastMessage.Decided;
import io.synod.api.message.BroadcastMessage.Decisions;
import io.synod.api.message.BroadcastMessage.FetchDecisions;
import io.synod.api.message.Message;
import io.synod.api.message.RegisterMessage;
import io.synod.api.message.RegisterMessage.Accept;
import io.synod.api.message.RegisterMessage.Accepted;
import io.synod.api.message.RegisterMessage.ConfirmLeadership;
import io.synod.api.message.RegisterMessage.LeadershipConfirmed;
import io.synod.api.message.RegisterMessage.Prepare;
import io.synod.api.message.RegisterMessage.ReadLeaseGranted;
import io.synod.api.message.RegisterMessage.RequestReadLease;
import io.synod.api.message.RegisterMessage.StartBallot;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.Value;
import io.synod.api.storage.DurableRecord;
import io.synod.runtime.Synod;
import io.synod.runtime.config.CompositionProperties;
import io.synod.runtime.config.ConfigurationInputs;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.config.cost.CommandCosts;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Observer;
import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.Simulation;
import io.synod.testkit.simulator.SimulationReport;
import io.synod.testkit.simulator.Variants;
import java.util.EnumSet;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code synod explain} says a command costs is what the simulator counts. */
class ExplanationTest {
  /** Between the leader and one follower that votes, and on that follower's disk. */
  private static final class Costs implements Observer {
    private final Map<NodeId, Long> messages = new TreeMap<>();
    private final Map<NodeId, Long> forces = new TreeMap<>();
    private final boolean forcedDelivery;
    private NodeId forcing;
    private long instances;

    Costs(boolean forcedDelivery) {
      this.forcedDelivery = forcedDelivery;
    }

    @Override
    public void sent(NodeRun from, NodeId to, Message message) {
      forcing = null;
      boolean inOneC = message instanceof StartBallot startBallot
          && !startBallot.phase1c().safeValues().isEmpty();
      boolean waitedFor = message instanceof Prepare || message instanceof Accept || inOneC;
      if (waitedFor && !from.node().equals(to)) {
        messages.merge(to, 2L, Long::sum); // it and its answer
      }
      instances = Math.max(instances, written(message));
    }

    @Override
    public void persisted(NodeRun run, DurableRecord record) {
      forcing = null;
    }

    /** What one force covers comes in a row. Decisions are mostly marked by and by. */
    @Override
    public void forced(NodeRun run, DurableRecord record) {
      boolean counts = record instanceof DurableRecord.Promised
          || record instanceof DurableRecord.Voted
          || record instanceof DurableRecord.StoredPhase1c stored
          && !stored.phase1c().safeValues().isEmpty()
          || forcedDelivery && record instanceof DurableRecord.DecidedUpTo;
      if (counts && !run.node().equals(forcing)) {
        forces.merge(run.node(), 1L, Long::sum);
        forcing = run.node();
      }
    }

    private double perCommand(Map<NodeId, Long> counts) {
      return (double) counts.values().stream().max(Long::compare).orElse(0L) / instances;
    }
  }

  /** By which message the nodes that do not lead come to know decisions, and how many are sent. */
  private static final class Learning implements Observer {
    private static final Map<Class<?>, Integer> DELAYS =
        Map.of(Accepted.class, 2, Decided.class, 3, Accept.class, 3, Decisions.class, 5);
    private final Map<NodeId, Message> handling = new TreeMap<>();
    private long messages;
    private long accesses;
    private long instances;
    private long learned;
    private long delays;

    @Override
    public void sent(NodeRun from, NodeId to, Message message) {
      boolean ofReads = message instanceof RequestReadLease || message instanceof ReadLeaseGranted
          || message instanceof ConfirmLeadership || message instanceof LeadershipConfirmed;
      boolean ofDecisions = message instanceof Decided || message instanceof FetchDecisions
          || message instanceof Decisions;
      boolean toDisk = to.name().startsWith("d");
      if ((message instanceof RegisterMessage || ofDecisions) && !ofReads
          && !from.node().equals(to) && !toDisk) {
        messages++;
      }
      instances = Math.max(instances, written(message));
    }

    @Override
    public void passiveSaid(NodeId id, NodeRun to, Message message) {
      accesses += message instanceof Accepted ? 1 : 0;
    }

    @Override
    public void received(NodeRun to, NodeId from, Message message) {
      handling.put(to.node(), message);
    }

    @Override
    public void delivered(NodeRun run, InstanceId instance, Value value) {
      Integer after = DELAYS.get(handling.get(run.node()).getClass());
      boolean leads = handling.get(run.node()) instanceof Accepted own
          && own.ballot().proposer().equals(run.node());
      if (after != null && !leads) {
        learned++;
        delays += after;
      }
    }
  }

  /** The last instance for which it asks for votes; 0 if it asks for none. */
  private static long written(Message message) {
    return message instanceof Accept accept ? accept.last().number()
        : message instanceof StartBallot startBallot
        && !startBallot.phase1c().safeValues().isEmpty()
            ? startBallot.phase1c().windowEnd().number() : 0;
  }

  private static CompositionProperties explained(String variant, int nodes) throws Exception {
    return explained(variant, nodes, Map.of());
  }

  private static final Map<String, String> DISKS = Map.of(
      "summer", "disk:///mnt/", "cas", "jdbc:h2:tcp://db/", "leased", "leased:///mnt/");

  private static CompositionProperties explained(
      String variant, int nodes, Map<String, String> more) throws Exception {
    return CompositionProperties.of(config(variant, nodes, more));
  }

  private static NodeConfig config(String variant, int nodes, Map<String, String> more)
      throws Exception {
    StringBuilder members = new StringBuilder();
    for (int i = 1; i <= nodes; i++) {
      members.append(i == 1 ? "" : ",").append("n").append(i).append("@h").append(i).append(":1")
          .append(variant.equals("cheap") && i > nodes / 2 + 1 ? "=auxiliary" : "")
          .append(DISKS.containsKey(variant)
              ? "=proposer,d" + i + "@" + DISKS.get(variant) + i : "");
    }
    Map<String, String> keys = new TreeMap<>(Map.of(
        "synod.variant", variant, "synod.node", "n1", "synod.data", "data",
        "synod.members", members.toString()));
    if (variant.equals("vertical")) {
      keys.put("synod.master.servers", "m1:1");
    }
    keys.putAll(more);
    return NodeConfig.resolve(Synod.catalog(), ConfigurationInputs.of(keys));
  }

  @Tag("simulation")
  @ParameterizedTest
  @ValueSource(strings = {
      "fall", "classic", "crash-stop", "winter", "cheap", "spring", "vertical"})
  void explainShowsTheMeasuredCostsOfACommand(String variant) throws Exception {
    Costs costs = new Costs(variant.equals("classic"));
    SimulationReport report = Simulation.of(new Variants().named(variant)).nodes(3).seconds(20)
        .faults(EnumSet.noneOf(FaultKind.class)).load(1, 100).observe(costs).run();
    assertThat(report.firstViolation()).isEmpty();
    assertThat(costs.instances).as("commands, one after the other").isGreaterThan(150);
    CommandCosts properties = CommandCosts.of(config(variant, 3, Map.of()));
    assertThat(costs.perCommand(costs.messages)).as("messages to and from one follower, in turn")
        .isCloseTo(properties.messageDelays(), within(0.25));
    assertThat(costs.perCommand(costs.forces)).as("forced logs of one acceptor, in turn")
        .isCloseTo(properties.forcedLogs(), within(0.25));
  }

  @Tag("simulation")
  @ParameterizedTest
  @CsvSource({
      "fall, leader", "fall, all", "crash-stop, leader", "crash-stop, all", "winter, leader",
      "winter, all", "cheap, leader", "cheap, all", "spring, all", "vertical, all",
      "classic, leader", "classic, all", "summer, leader", "summer, all", "cas, leader",
      "leased, leader"})
  void explainShowsTheMeasuredDelayUntilAllNodesLearn(String variant, String learn)
      throws Exception {
    Learning seen = new Learning();
    SimulationReport report = Simulation.of(
            new Variants().named(variant).with("synod.votes.to", learn)).nodes(5).seconds(20)
        .faults(EnumSet.noneOf(FaultKind.class)).load(1, 100).observe(seen).run();
    assertThat(report.firstViolation()).isEmpty();
    assertThat(seen.instances).isGreaterThan(150);
    CommandCosts properties = CommandCosts.of(config(variant, 5, Map.of("synod.votes.to", learn)));
    int read = variant.equals("classic") ? 2 : 0;
    assertThat(read + (double) seen.delays / seen.learned).as("until the others have it")
        .isCloseTo(properties.learnDelays(),
            within(0.35)); // three fast ones overtake two slow ones
    assertThat((double) seen.messages / seen.instances).as("messages between nodes")
        .isCloseTo(properties.messages(), within(0.1 * properties.messages()));
    assertThat((double) seen.accesses / seen.instances).as("votes of disks and databases")
        .isCloseTo(properties.accesses(), within(0.1 * properties.accesses()));
  }

  @Test
  void explainShowsThatAFixedLeaderIsNeeded() throws Exception {
    CompositionProperties properties = explained("fall", 3, Map.of(
        "synod.election", "fixed", "synod.election.leader", "n1"));
    assertThat(properties.tolerates()).isZero();
    assertThat(properties.assumptions())
        .contains("no more than one acceptor is down or cut off at once: progress")
        .contains("n1, the configured leader, is up: progress");
    assertThat(explained("fall", 1).assumptions())
        .contains("all acceptors are up and can reach each other: progress");
  }

  @Test
  void explainShowsTheNumberOfToleratedFailures() throws Exception {
    assertThat(explained("fall", 5).tolerates()).isEqualTo(2);
    assertThat(explained("cheap", 5).tolerates()).isEqualTo(2);
    assertThat(explained("cheap", 3).smallestLoss()).hasSize(2);
    assertThat(explained("fall", 4).smallestLoss()).hasSize(2);
    assertThat(explained("vertical", 3).tolerates()).isEqualTo(2);
    assertThat(explained("summer", 5).tolerates()).isEqualTo(2);
    assertThat(explained("summer", 5).smallestLoss()).allMatch(id -> id.name().startsWith("d"));
    assertThat(explained("summer", 5, Map.of("synod.election", "lease")).tolerates()).isEqualTo(2);
    assertThat(explained("summer", 1).smallestLoss()).hasSize(1);
  }

  @Test
  void explainShowsThatPassiveAcceptorsGrantNoLeases() throws Exception {
    for (String variant : DISKS.keySet()) {
      CompositionProperties properties = explained(variant, 3);
      assertThat(properties.reads().get("LEASE")).startsWith("as LINEARIZABLE");
      assertThat(properties.assumptions()).noneMatch(each -> each.contains("monotonic clocks"))
          .anyMatch(each -> each.startsWith("a process that may lead is up"));
    }
    assertThat(explained("leased", 3).assumptions()).anyMatch(each -> each.contains("memory"));
  }
}
