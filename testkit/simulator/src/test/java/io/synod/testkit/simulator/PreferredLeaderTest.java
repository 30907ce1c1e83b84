package io.synod.testkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.election.ForwardingElection;
import io.synod.api.election.WeakLeaderElection;
import io.synod.api.membership.Change;
import io.synod.api.membership.Seat;
import io.synod.api.message.BroadcastMessage;
import io.synod.api.message.Message;
import io.synod.api.message.RegisterMessage;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.node.leader.LeaderPreference;
import io.synod.quorum.Distances;
import io.synod.testkit.decorator.ForwardingEffects;
import io.synod.testkit.oracle.LayerEvent;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Observer;
import io.synod.testkit.simulator.world.EventSimulator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code synod.election.prefer}; a better member must be fit for one second. */
@Tag("simulation")
class PreferredLeaderTest {
  private static final Variants VARIANTS = new Variants();

  private final Map<String, WeakLeaderElection> elections = new TreeMap<>();
  /** The lists of nodes that do not have the common one. */
  private final Map<String, String> lists = new TreeMap<>();
  /** The transfers to better members, as "from to". */
  private final List<String> moves = new ArrayList<>();
  private String variant = "multi-paxos";
  private int nodes = 3;
  private boolean n1HasLed;
  private List<String> sites = List.of();
  private Alteration alteration = Alteration.NONE;

  private static Variant preferring(String name, String list) {
    return VARIANTS.named(name).with(LeaderPreference.PREFER, list)
        .with(LeaderPreference.AFTER, Duration.ofSeconds(1));
  }

  private void run(String list, double seconds, Consumer<Story> plot) {
    Story story = new Story(plot.andThen(
        told -> told.when(0, told.node(1)::leading, () -> n1HasLed = true)));
    SimulationReport report = Simulation
        .of(new SimulatedSites(sites, Distances.NONE).in(preferring(variant, list)))
        .nodes(nodes).candidates(4)
        .seconds(seconds).load(1, 100).faults(EnumSet.noneOf(FaultKind.class))
        .sabotage(parts -> alteration.apply(own(parts, list))).script(story, false)
        .observe(new Observer() {
          @Override
          public void layer(NodeRun run, LayerEvent event) {
            if (event instanceof LayerEvent.YieldedToPreferred yielded) {
              moves.add(run.node() + " " + yielded.successor());
            }
          }
        }).run();
    assertThat(report.firstViolation()).as(report.toString()).isEmpty();
    assertThat(story.open).as("events that did not happen").isZero();
  }

  private NodeParts own(NodeParts parts, String list) {
    String name = parts.context().self().name();
    return parts
        .settings(all -> all.with(LeaderPreference.PREFER, lists.getOrDefault(name, list)))
        .election((context, election) -> {
          elections.put(name, election);
          return name.equals("n1") ? election : new LateCandidate(context, election);
        });
  }

  /** Lets n1 be the first leader. */
  private final class LateCandidate extends ForwardingElection {
    private final NodeContext context;

    LateCandidate(NodeContext context, WeakLeaderElection election) {
      super(election);
      this.context = context;
    }

    @Override
    public void eligible(boolean eligible) {
      if (eligible) {
        context.timers().after(100 * EventSimulator.MILLI, () -> {
          if (n1HasLed) {
            super.eligible(true);
          } else {
            eligible(true);
          }
        });
      } else {
        super.eligible(false);
      }
    }
  }

  private void leads(Story story, double seconds, int number) {
    story.at(seconds, () -> assertThat(story.node(number).process().leader())
        .as("the leader at %s s, after %s", seconds, moves).contains(story.node(number).id()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"multi-paxos", "paxos", "cheap-paxos", "vertical-paxos", "disk-paxos",
      "sql", "shared-storage", "witness", "crash-stop", "diskless", "unstable-processes",
      "multi-paxos+quorum-connected", "multi-paxos+plain", "multi-paxos+round-trip",
      "multi-paxos+lease"})
  void thePreferredMemberTakesOverOnce(String name) {
    variant = name;
    run("n2, n1", 8, story -> {
      leads(story, 5, 2);
      story.decides(1, 5, 7.9, true);
    });
    assertThat(moves).containsExactly("n1 n2");
  }

  @Test
  void theMembersOfAPreferredSiteRankEqually() {
    sites = List.of("a", "b", "b");
    run("b", 11, story -> {
      leads(story, 3, 2);
      story.at(3, story.node(2)::crash);
      story.at(6, story.node(2)::start);
      leads(story, 10.5, 3);
    });
    assertThat(moves).startsWith("n1 n2").doesNotContain("n3 n2");
  }

  /** Without n7, only a leader in c outlives the loss of each other site. */
  @Test
  void aLeaderThatLeavesChoosesTheSuccessorWithWhichFewestSitesAreFatal() {
    variant = "multi-paxos+sites:write=2/1";
    sites = List.of("a", "a", "a", "b", "b", "c", "c");
    nodes = sites.size();
    run("", 8, story -> {
      story.at(1, story.node(7)::crash);
      story.at(5, () -> story.node(1).event(() -> story.node(1).core().leadership()
          .toOneOf(List.of(story.node(2).id(), story.node(4).id(), story.node(6).id()), "a test")));
      leads(story, 7, 6);
    });
  }

  @Test
  void theLeadershipGoesDownTheListAndComesBack() {
    run("n3, n2", 13, story -> {
      leads(story, 3, 3);
      story.at(3, story.node(3)::crash);
      leads(story, 6, 2);
      story.at(7, story.node(3)::start);
      leads(story, 8.9, 2);
      leads(story, 10.5, 3);
    });
    assertThat(moves).containsExactly("n1 n3", "n1 n2", "n2 n3");
  }

  @Test
  void aMemberThatCrashesBeforeItsTimeNeverLeads() {
    run("n3", 12, story -> {
      for (int i = 1; i < 12; i++) {
        story.at(i, story.node(3)::crash);
        story.at(i + 0.05, story.node(3)::start);
      }
      story.at(11.9, () -> assertThat(moves).isEmpty());
    });
  }

  /** It waits 1, 2 and 4 s; then the 6 s between two crashes are too short. */
  @Test
  void aMemberThatCrashesAsLeaderWaitsLongerEachTime() {
    run("n3", 43, story -> {
      for (int i = 6; i < 42; i += 6) {
        story.at(i, story.node(3)::crash);
        story.at(i + 0.5, story.node(3)::start);
      }
      story.at(42, () -> assertThat(moves).hasSize(3));
    });
  }

  @Test
  void aMemberOnABadLinkLeadsOnlyWhenTheLinkIsGood() {
    run("n3", 11, story -> {
      for (int i = 1; i < 10; i++) {
        story.at(0.8 * i, () -> story.links.cutLink(2, 0));
        story.at(0.8 * i + 0.21, () -> story.links.joinLink(2, 0));
      }
      story.at(8, () -> assertThat(moves).isEmpty());
      leads(story, 10, 3);
    });
  }

  @Test
  void aMemberOnASlowLinkTakesOver() {
    run("n3", 8, story -> {
      story.at(0.5, () -> List.of(0, 1).forEach(other -> {
        story.links.slow(2, other, 60 * EventSimulator.MILLI);
        story.links.slow(other, 2, 60 * EventSimulator.MILLI);
      }));
      leads(story, 7, 3);
    });
  }

  /** This election itself would let it lead. */
  @Test
  void aMemberThatHearsNoQuorumDoesNotLead() {
    variant = "multi-paxos+plain";
    nodes = 5;
    alteration =
        parts -> parts.settings(all -> all.with(LeaderPreference.AFTER, Duration.ofSeconds(3)));
    run("n5", 6, story -> {
      story.at(1.2, () -> List.of(1, 2, 3).forEach(other -> story.links.cutLink(other, 4)));
      story.at(5.9, () -> assertThat(moves).isEmpty());
    });
  }

  @Test
  void aMemberThatIsBehindLeadsOnlyWhenItHasCaughtUp() {
    boolean[] starved = {true};
    alteration = parts -> parts.effects(effects -> new ForwardingEffects(effects) {
      @Override
      public void sendNow(NodeId to, Message message) {
        boolean hasValues = message instanceof RegisterMessage.Accept
            || message instanceof BroadcastMessage.Decisions;
        if (!(starved[0] && hasValues && to.name().equals("n3"))) {
          super.sendNow(to, message);
        }
      }
    });
    run("n3", 9, story -> {
      story.at(5, () -> {
        assertThat(moves).isEmpty();
        starved[0] = false;
      });
      leads(story, 8.9, 3);
    });
  }

  @Test
  void listsThatContradictEachOtherMoveNothing() {
    lists.putAll(Map.of("n1", "n2, n1, n3", "n2", "n3, n2, n1", "n3", "n1, n3, n2"));
    run("", 6, story -> leads(story, 5.9, 1));
    assertThat(moves).isEmpty();
  }

  @Test
  void listsMayDifferAfterTheSuccessorAndInNamesOfNoMembers() {
    lists.put("n2", "n9, n2, n3, n1");
    run("n2, n1", 5, story -> leads(story, 4, 2));
  }

  @Test
  void aNewNodeLeadsOnlyWhenItHasAVote() {
    Seat n4 = Seat.parse("n4@n4:1");
    run("n4, n2", 13, story -> {
      leads(story, 3, 2);
      story.change(3, 1, new Change.Add(Seat.parse("n4@n4:1=learner")));
      leads(story, 7, 2);
      story.change(7, 1, new Change.Replace(n4.id(), n4));
      leads(story, 12, 4);
    });
    assertThat(moves).containsExactly("n1 n2", "n2 n4");
  }

  @Test
  void anAuxiliaryIsSkipped() {
    variant = "cheap-paxos";
    run("n3, n2", 5, story -> {
      story.at(1, () -> assertThat(story.members(1).isAuxiliary(NodeId.of("n3"))).isTrue());
      leads(story, 4, 2);
    });
  }

  @Test
  void aTransferByAnOperatorLastsForTwiceTheTime() {
    run("n1, n3", 8, story -> {
      story.at(3, () -> story.node(3).event(() -> elections.get("n3").transferTo(NodeId.of("n2"))));
      leads(story, 3.2, 2);
      leads(story, 4.9, 2);
      leads(story, 6, 1);
    });
    assertThat(moves).containsExactly("n2 n1");
  }

  @Test
  void aFixedLeaderStays() {
    variant = "multi-paxos+fixed";
    run("n3", 4, story -> leads(story, 3.9, 1));
    assertThat(moves).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"multi-paxos, 1", "multi-paxos+lease, 2", "vertical-paxos, 3"})
  void allOraclesHoldUnderFaults(String name, long seed) {
    SimulationReport report = Simulation.of(preferring(name, "n3, n2")).seed(seed).run();
    assertThat(report.firstViolation()).as(report.toString()).isEmpty();
  }
}
