package io.synod.figures;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.figures.RedoLogReplica.OldRead;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Lampson's variations, in seeded schedules with crashes and lost or reordered messages. */
class LampsonTest {
  @Test
  void aPollingProposerNeverWritesTwoValuesInOneRound() {
    for (int seed = 1; seed <= 5000; seed++) {
      Random random = new Random(seed);
      var network = new FifoNetwork<>(3, PollingProposer::new);
      Map<Integer, Object> written = new TreeMap<>();
      List<Object> decided = new ArrayList<>();
      Register.Outcome then = (commit, v) -> decided.addAll(commit ? List.of(v) : List.of());
      for (int id = 1; id <= 6; id++) {
        PollingProposer p = network.processes().get(random.nextInt(1 + seed % 3));
        p.recover();
        p.propose(id, id, then);
        for (Object message : network.disturb(random, random.nextInt(25))) {
          if (message instanceof Figure05Register.Write m) {
            written.putIfAbsent(m.k(), m.v());
            assertThat(m.v()).as("seed %d", seed).isEqualTo(written.get(m.k()));
          }
        }
      }
      network.run(random);
      network.processes().get(2).propose(0, 0, then);
      network.run(random);
      assertThat(decided.stream().distinct()).as("seed %d", seed).hasSize(1);
    }
  }

  @Test
  void transactionsAreAtomicAndSurviveCrashes() {
    runTransactions(read -> assertThat(read.state()).hasSize(2 * read.n()).doesNotHaveDuplicates());
  }

  @Test
  void anOldReadHasTheTimeOfItsLastTransaction() {
    runTransactions(read -> assertThat(read.n() == 0 ? 0L : read.state().get(2 * read.n() - 1))
        .isEqualTo(read.time()));
  }

  private static void runTransactions(Consumer<OldRead> check) {
    for (int seed = 1; seed <= 50; seed++) {
      Random random = new Random(seed);
      var network = new FifoNetwork<>(3, RedoLogReplica::new);
      List<OldRead> reads = new ArrayList<>();
      for (long id = 1; id <= 30; id++) {
        RedoLogReplica p = network.processes().get(random.nextInt(3));
        OldRead before = p.read();
        p.recover();
        assertThat(p.read()).as("seed %d", seed).isEqualTo(before);
        p.submit(id, List.of(-id, 10 * id), 10 * id);
        network.disturb(random, random.nextInt(90));
        network.processes().forEach(each -> reads.add(each.read()));
      }
      network.run(random);
      network.processes().forEach(RedoLogReplica::recover);
      network.run(random);
      OldRead last = network.processes().get(0).read();
      assertThat(last.n()).as("seed %d", seed).isPositive();
      assertThat(network.processes()).as("seed %d", seed).allMatch(p -> p.read().equals(last));
      assertThat(reads).as("seed %d", seed).allSatisfy(check)
          .allMatch(read -> last.state().subList(0, 2 * read.n()).equals(read.state()));
    }
  }
}
