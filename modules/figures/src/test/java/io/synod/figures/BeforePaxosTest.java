package io.synod.figures;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The algorithms with which the papers lead up to Paxos, in seeded schedules. */
class BeforePaxosTest {
  @Test
  void aFixedLeaderOrASimpleMajorityKeepsItsOutcome() {
    Random random = new Random(1);
    for (int run = 0; run < 200; run++) {
      int voters = run % 2 == 0 ? 1 : 3;
      var network = new FifoNetwork<>(3, channels -> new SimpleConsensus(channels, voters));
      network.processes().forEach(p -> p.allow(random.nextInt(2)));
      network.run(random);
      Object outcome = network.processes().get(0).outcome();
      assertThat(outcome).isIn(0, 1);
      network.processes().get(1).allow(2);
      network.run(random);
      assertThat(network.processes()).allMatch(p -> outcome.equals(p.outcome()));
    }
  }

  @Test
  void concurrentBallotsOfThePreliminaryProtocolChooseOneValue() {
    for (int seed = 1; seed <= 500; seed++) {
      Random random = new Random(seed);
      List<Object> learned = new ArrayList<>();
      var network = new FifoNetwork<>(3, channels -> new PreliminarySynod(channels, learned::add));
      for (int value = 0; value < 6; value++) {
        network.processes().get(random.nextInt(3)).initiate(value);
        network.disturb(random, random.nextInt(12));
      }
      network.processes().forEach(p -> p.initiate(6));
      network.run(random);
      assertThat(learned.stream().distinct()).as("seed %d", seed).hasSize(1);
    }
  }

  @Test
  void successfulBallotsHaveTheSameValue() {
    Random random = new Random(1);
    long most = 0;
    for (int run = 0; run < 500; run++) {
      var ballots = new CentralizedBallots(4, 3);
      for (int step = 0; step < 30; step++) {
        ballots.abstain(random.nextInt(3), random.nextInt(4), random.nextInt(4));
        ballots.assignVal(random.nextInt(4), step % 3);
        ballots.vote(random.nextInt(3), random.nextInt(4));
      }
      var decided = IntStream.range(0, 4).mapToObj(ballots::decide).filter(Objects::nonNull);
      most = Math.max(most, decided.distinct().count());
    }
    assertThat(most).isEqualTo(1);
  }
}
