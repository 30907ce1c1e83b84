package io.synod.testkit.contracts;

import static io.synod.testkit.contracts.LayerTestCluster.N1;
import static io.synod.testkit.contracts.LayerTestCluster.N2;
import static io.synod.testkit.contracts.LayerTestCluster.N3;
import static io.synod.testkit.contracts.RegisterContract.opened;
import static io.synod.testkit.contracts.RegisterContract.value;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.event.RegisterEvent.Chosen;
import io.synod.api.message.RegisterMessage.Reply;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.testkit.contracts.LayerTestCluster.Sent;
import java.util.List;
import java.util.function.Predicate;

/** Situations in which n1 has many answers, but too few votes. Each needs a new cluster. */
final class VoteCounting {
  private static final int LAST = 3;

  private final LayerTestCluster<RegisterNode> world;
  private final RegisterNode n1;

  VoteCounting(LayerTestCluster<RegisterNode> world) {
    this.world = world;
    this.n1 = world.node(N1);
  }

  /** Acceptors that each write quorum needs miss the last writes, and answer the others late. */
  void lateAnswers(int received, NodeId... slow) {
    List<NodeId> behind = List.of(slow);
    n1.read(n1.ballot(1));
    world.settle();
    Predicate<Sent> answers = sent -> behind.contains(sent.from());
    world.hold(received == 0 ? answers : sent -> false); // then their answer is that to the 1c
    n1.startBallot(n1.ballot(1));
    world.settle();
    world.hold(answers);
    write(1, received);
    world.lose(sent -> behind.contains(sent.to()));
    write(received + 1, LAST);
    repeat(world.inFlight());
    choosesOnly(received, behind + " have got only " + received + " of the writes");
  }

  /** For quorums of all acceptors. */
  void repeatedAnswers() {
    opened(world);
    world.lose(sent -> sent.touches(N3));
    world.hold(sent -> sent.message() instanceof Reply);
    write(1, LAST);
    repeat(world.inFlight());
    choosesOnly(0, "n3 has not voted, however often the others answer");
  }

  /** For quorums of all acceptors: n2 votes only in the first ballot, and n3 in the second. */
  void answersOfAnEarlierBallot(boolean late) {
    opened(world);
    world.lose(sent -> sent.touches(N3));
    world.hold(sent -> late && sent.from().equals(N2));
    write(1, LAST);
    List<Sent> earlier = world.inFlight();
    world.lose(sent -> sent.touches(N2));
    n1.read(n1.ballot(2));
    world.settle();
    n1.startBallot(n1.ballot(2), value(1), value(2), value(LAST));
    world.settle();
    repeat(earlier);
    choosesOnly(0, "n2 and n3 have voted in different ballots");
  }

  /** The leader's own acceptor may be the slowest. */
  void missingOwnVote() {
    opened(world);
    world.hold(sent -> sent.touches(N3) || sent.from().equals(N1) && !sent.remote());
    write(1, LAST);
    if (n1.acceptor().vote(InstanceId.FIRST) == null) { // a plugin may reach it without a message
      choosesOnly(0, "only n2 has voted");
    }
  }

  private void write(int first, int last) {
    for (int instance = first; instance <= last; instance++) {
      n1.write(instance, value(instance));
    }
    world.settle();
  }

  private void repeat(List<Sent> answers) {
    for (int copy = 0; copy < LAST; copy++) {
      answers.stream().filter(sent -> sent.to().equals(N1))
          .forEach(sent -> n1.hear(sent.from(), sent.message()));
    }
    world.settle();
  }

  private void choosesOnly(long upTo, String why) {
    assertThat(chosen()).as("the last chosen instance: %s", why).isLessThanOrEqualTo(upTo);
    world.heal();
    world.pass(20_000);
    assertThat(chosen()).as("the last chosen instance when all answer").isEqualTo(LAST);
  }

  private long chosen() {
    return n1.told().stream()
        .mapToLong(event -> event instanceof Chosen e ? e.upTo().number() : 0).max().orElse(0);
  }
}
