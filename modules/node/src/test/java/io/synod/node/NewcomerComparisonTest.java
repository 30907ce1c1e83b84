package io.synod.node;

import static io.synod.testkit.fake.LayerHarness.N1;
import static io.synod.testkit.fake.LayerHarness.N2;
import static io.synod.testkit.fake.LayerHarness.N3;
import static io.synod.testkit.fake.LayerHarness.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.membership.Change;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.membership.Seat;
import io.synod.api.message.ReplicationMessage;
import io.synod.api.model.NodeId;
import io.synod.reconfig.change.ReconfigurationClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** No change of members replaces the state that clients know by another one. */
class NewcomerComparisonTest extends ComparingNodes {
  private static final Seat N4 = Seat.parse("n4@n4:1");
  private static final Change ADD = new Change.Add(N4);

  @SuppressWarnings("deprecation") // ReconfigurationClient is deprecated only for users
  private ChangeOutcome change(Change change) {
    List<ChangeOutcome> outcomes = new ArrayList<>();
    nodes.get(N1).core.members().client().change(Optional.empty(), change,
        new ReconfigurationClient.Listener() {
          @Override
          public void doing(String what) {}

          @Override
          public void done(ChangeOutcome outcome) {
            outcomes.add(outcome);
          }
        });
    run(4000);
    assertThat(outcomes).hasSize(1);
    return outcomes.get(0);
  }

  private void assertRefused(Change change, String because) {
    assertThat(change(change)).isInstanceOfSatisfying(ChangeOutcome.Refused.class,
        refused -> assertThat(refused.reason()).contains(because, "synod verify --accept"));
  }

  private void accept() {
    nodes.get(N1).core.replication().verifier().accept(results::add, failures::add);
    run(2000);
  }

  /** The replicas have no hashes of their states, so only the results show it. */
  private void applyOddCommand(NodeId differing) {
    nodes.keySet().forEach(id -> machine(id).fault = state -> Optional.empty());
    machine(differing).oddity = context -> "!";
    nodes.get(N1).core.machine().submit(bytes("odd"), outcome -> {});
    run(2000);
  }

  @Test
  void aReplicaWithAnotherResultGetsNoVote() {
    start();
    applyOddCommand(OUTSIDER);

    assertRefused(ADD, "[n4] may compute another state");
  }

  @Test
  void aReplicaWithAnotherStateGetsNoVote() {
    start();
    machine(OUTSIDER).damage = "!";

    assertRefused(ADD, "[n4] may compute another state");
  }

  @Test
  void aRepairedReplicaGetsItsVote() {
    start();
    machine(OUTSIDER).damage = "!";
    change(ADD);
    machine(OUTSIDER).damage = "";

    assertThat(change(ADD)).isInstanceOf(ChangeOutcome.Active.class);
  }

  @Test
  void aHashThatIsMissingClearsNoReplica() {
    start();
    machine(OUTSIDER).damage = "!";
    change(ADD);
    machine(OUTSIDER).fault = state -> Optional.empty();

    assertRefused(ADD, "[n4] may compute another state");
  }

  @Test
  void aLeaderWithOtherResultsCanBeReplaced() {
    start();
    NodeId leader = status(N1).leader().orElseThrow();
    applyOddCommand(leader);

    assertThat(change(new Change.Replace(leader, N4))).isInstanceOf(ChangeOutcome.Active.class);
  }

  @Test
  void formerVotersDoNotOverruleThePresentOne() {
    start();
    Seat first = Seat.parse("n1@n1:1");
    Seat second = Seat.parse("n2@n2:1");
    Seat third = Seat.parse("n3@n3:1=learner");
    change(new Change.SetMembers(List.of(first, Seat.parse("n2@n2:1=learner"), third)));
    machine(N3).oddity = context -> "!";
    applyOddCommand(N2);

    assertRefused(new Change.SetMembers(List.of(first, second, third)), "[n2] may compute");
  }

  @Test
  void theOperatorCanOverruleThat() {
    start();
    applyOddCommand(OUTSIDER);
    change(ADD);
    accept();

    assertThat(change(ADD)).isInstanceOf(ChangeOutcome.Active.class);
  }

  @Test
  void aReplicaThatComparesNoResultsHoldsUpNoChange() {
    start();
    onTheWay = message -> message instanceof ReplicationMessage.RequestResults
        ? new ReplicationMessage.RequestTime(0) : message;

    assertThat(change(ADD)).isInstanceOf(ChangeOutcome.Active.class);
  }

  @Test
  void aReplicaThatMostVotersContradictTakesItsWarningWithIt() {
    start();
    applyOddCommand(N3);
    assertThat(warning(N2)).isPresent();

    assertThat(change(new Change.Remove(N3))).isInstanceOf(ChangeOutcome.Active.class);
    assertThat(warning(N2)).isEmpty();
    assertThat(status(N3).problem()).get().asString().contains("Keep its data");
  }

  @Test
  void theLastReplicaOfAStateThatMayBeRightStays() {
    start();
    change(new Change.Remove(N3));
    applyOddCommand(N2);

    assertRefused(new Change.Remove(N2), "last replicas of a state");
  }

  @Test
  void theWarningOutlastsItsWitnessAndARestartUntilItIsAccepted() {
    start();
    change(new Change.Remove(N3));
    applyOddCommand(N2);
    accept();
    assertThat(change(new Change.Remove(N2))).isInstanceOf(ChangeOutcome.Active.class);
    nodes.get(N1).start();
    run(3000);
    assertThat(warning(N1)).get().asString().contains("[n2] left the cluster");

    accept();
    assertThat(warning(N1)).isEmpty();
  }

  @Test
  void aReplicaThatHasFailedCanBeRemovedWhateverItsState() {
    start();
    applyOddCommand(N3);
    stopped.add(N3);
    run(3000);

    assertThat(change(new Change.Replace(N3, N4))).isInstanceOf(ChangeOutcome.Active.class);
  }
}
