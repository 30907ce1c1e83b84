package io.synod.figures;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Lynch's simulations between shared memory and networks, in seeded schedules. */
class SharedVariablesTest {
  private static void forEachSeed(Consumer<Random> test) {
    for (int seed = 1; seed <= 200; seed++) {
      try {
        test.accept(new Random(seed));
      } catch (AssertionError e) {
        throw new AssertionError("seed " + seed, e);
      }
    }
  }

  @Test
  void aSingleCopyPerformsEachAccessInOneStep() {
    forEachSeed(random -> {
      var network = new FifoNetwork<>(4, channels -> new SingleCopyVariable(channels, 2));
      List<Long> found = new ArrayList<>();
      network.processes().forEach(p -> p.access(value -> value + 1, found::add));
      network.run(random);
      assertThat(found).containsExactlyInAnyOrder(0L, 1L, 2L, 3L);
    });
  }

  @Test
  void theOwnerNotifiesAWaitingProcessWithOneMessage() {
    forEachSeed(random -> {
      var network = new FifoNetwork<>(4, channels -> new SingleCopyVariable(channels, 2));
      List<Long> found = new ArrayList<>();
      network.processes().get(0).await(value -> value == 3, found::add);
      network.processes().subList(1, 4).forEach(p -> p.access(value -> value + 1, old -> {}));
      assertThat(network.run(random)).isEqualTo(8);
      assertThat(found).containsExactly(3L);
    });
  }

  @Test
  void majorityVotingIsAtomicAndHasNoDeadlock() {
    checkLockedCopies(p -> Set.of(p, p % 3 + 1), p -> Set.of(p, p % 3 + 1));
  }

  @Test
  void readOneWriteAllIsAtomicAndHasNoDeadlock() {
    checkLockedCopies(p -> Set.of(p), p -> Set.of(1, 2, 3));
  }

  private static void checkLockedCopies(
      IntFunction<Set<Integer>> reads, IntFunction<Set<Integer>> writes) {
    forEachSeed(random -> {
      var network = new FifoNetwork<>(3, channels -> new LockedCopiesRegister(
          channels, reads.apply(channels.self()), writes.apply(channels.self())));
      List<Long> values = new ArrayList<>(List.of(0L));
      network.processes().forEach(p -> operate(p, 10, random, values));
      network.run(random);
      assertThat(values).hasSize(1 + 3 * 10);
    });
  }

  /** An operation returns at its lock point, so the order of returns is the serial order. */
  private static void operate(LockedCopiesRegister p, int left, Random random, List<Long> values) {
    if (left == 0) {
      return;
    }
    Consumer<Long> next = value -> {
      values.add(value);
      operate(p, left - 1, random, values);
    };
    long written = random.nextLong();
    if (random.nextBoolean()) {
      p.write(written, () -> next.accept(written));
    } else {
      p.read(found -> {
        assertThat(values).endsWith(found);
        next.accept(found);
      });
    }
  }

  @Test
  void allReceiveEachBroadcastOnceAndInOrderAlsoIfItsSenderStops() {
    forEachSeed(random -> {
      Map<Integer, List<Object>> x = new TreeMap<>();
      List<List<Object>> received = List.of(new ArrayList<>(), new ArrayList<>());
      var sender = new SharedVariableBroadcast(3, x, (from, message) -> {});
      var readers = IntStream.range(0, 2).mapToObj(i -> new SharedVariableBroadcast(
          i + 1, x, (from, message) -> received.get(i).add(message))).toList();
      List<Integer> sent = IntStream.range(0, random.nextInt(10)).boxed().toList();
      for (int message : sent) {
        readers.get(random.nextInt(2)).check(1 + random.nextInt(3));
        sender.broadcast(message);
      }
      readers.forEach(reader -> reader.check(3));
      assertThat(received).isEqualTo(List.of(sent, sent));
    });
  }
}
