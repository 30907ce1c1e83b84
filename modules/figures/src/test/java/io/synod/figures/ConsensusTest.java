package io.synod.figures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.figures.ConsensusProperties.Proposed;
import io.synod.figures.ConsensusProperties.Returned;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Consensus over the registers of the figures, for all message orders in small configurations. */
class ConsensusTest {
  /** One process. */
  record Client(Consensus consensus, Consumer<Object> judge) implements Receiver {
    void propose(int k, Object v) {
      judge.accept(new Proposed(k, v));
      consensus.propose(k, v, (commit, w) -> judge.accept(new Returned(k, commit, w)));
    }

    void fastpropose(int k, Object v) {
      judge.accept(new Proposed(k, v));
      ((Figure21FastConsensus) consensus).fastpropose(
          k, v, (commit, w) -> judge.accept(new Returned(k, commit, w)));
    }

    @Override
    public void receive(int from, Object message) {
      consensus.receive(from, message);
    }
  }

  private static Explorer explorer(int n, Function<Channels, Consensus> figure) {
    return new Explorer(n, (channels, judge) -> new Client(figure.apply(channels), judge))
        .answers(Answers.Ack.class, Answers.Nack.class, Figure20FastRegister.AckWrite.class);
  }

  /** The processes 1, … propose a, b, … in rounds of their own. */
  private static Explorer proposers(Explorer explorer, int... rounds) {
    for (int p = 1; p <= rounds.length; p++) {
      int k = rounds[p - 1];
      String v = "abc".substring(p - 1, p);
      explorer.<Client>call(p, "propose(" + k + ", " + v + ")", client -> client.propose(k, v));
    }
    return explorer;
  }

  /** Visits all states. */
  private static void all(Explorer explorer) {
    assertThat(explorer.explore(new ConsensusProperties(0))).isGreaterThan(1_000);
  }

  private static Consensus figures6And5(Channels channels) {
    return new Figure06Consensus(new Figure05Register(channels));
  }

  @Test
  void figure6KeepsTheProperties() {
    all(proposers(explorer(3, ConsensusTest::figures6And5), 1, 2));
  }

  @Test
  @Tag("exhaustive")
  void figure6KeepsThePropertiesWithThreeProposers() {
    all(proposers(explorer(3, ConsensusTest::figures6And5), 1, 2, 3));
  }

  /** Process 3 proposes alone in a round above all others, while process 1 is down. */
  @Tag("exhaustive")
  @Test
  void figure6DecidesWhenOneProcessProposesAlone() {
    all(proposers(explorer(3, ConsensusTest::figures6And5), 1, 2).then(live -> {
      live.connect(2, 3);
      live.deliver();
      List<Boolean> commits = new ArrayList<>();
      live.<Client>process(3).consensus().propose(9, "c", (commit, v) -> commits.add(commit));
      live.deliver();
      assertThat(commits).containsExactly(true);
    }));
  }

  private static Consensus figures21And20(Channels channels) {
    return new Figure21FastConsensus(new Figure20FastRegister(channels, null));
  }

  private static Explorer fastpropose() {
    return explorer(3, ConsensusTest::figures21And20)
        .<Client>call(2, "fastpropose(2, f)", client -> client.fastpropose(2, "f"));
  }

  /** After the write, the round of each process is n + 1, above that of the same write. */
  @Test
  void figure21AbortsWhenAWriteIsRepeated() {
    Explorer explorer = fastpropose();
    assertThatThrownBy(() -> all(explorer)).hasMessageContaining("termination (an abort)");
  }

  /**
   * Line 32 of figure 20 gives the value of fastpropose() the round n + 1, which is also the first
   * that process 1 uses for propose(). So two values have the same round at different processes.
   */
  @Test
  void figure21DisagreesWhenTheRoundAfterTheFastOnesIsUsed() {
    List<Object> decided = new ArrayList<>();
    Register.Outcome outcome = (commit, v) -> {
      if (commit) {
        decided.add(v);
      }
    };
    Explorer.Live live = explorer(3, ConsensusTest::figures21And20).start();
    live.connect(2);
    ((Figure21FastConsensus) live.<Client>process(2).consensus()).fastpropose(2, "f", outcome);
    live.deliver();
    live.connect(1, 3);
    live.<Client>process(1).consensus().propose(4, "a", outcome);
    live.deliver();
    live.connect(2, 3);
    live.<Client>process(3).consensus().propose(6, "c", outcome);
    live.deliver();
    assertThat(decided).containsExactly("a", "f");
  }

  @Test
  void figure21KeepsThePropertiesWhenThatRoundIsLeftOut() {
    Explorer explorer = fastpropose()
        .<Client>call(3, "propose(6, c)", client -> client.propose(6, "c"));
    assertThat(explorer.explore(new ConsensusProperties(3))).isGreaterThan(1_000);
  }

  @Test
  @Tag("exhaustive")
  void figure21KeepsThePropertiesWithTwoRivalsWhenThatRoundIsLeftOut() {
    Explorer explorer = fastpropose()
        .<Client>call(1, "propose(7, a)", client -> client.propose(7, "a"))
        .<Client>call(3, "propose(6, c)", client -> client.propose(6, "c"));
    assertThat(explorer.explore(new ConsensusProperties(3))).isGreaterThan(1_000);
  }
}
