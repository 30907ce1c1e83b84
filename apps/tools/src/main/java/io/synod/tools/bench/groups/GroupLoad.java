package io.synod.tools.bench.groups;

import io.synod.api.node.Node;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadOutcome;
import io.synod.testkit.cluster.HostCluster;
import io.synod.tools.load.ClosedLoop;
import io.synod.tools.load.Payloads;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Makes loads in which no group has more than one outstanding command. */
final class GroupLoad {
  static final int PAYLOAD = 128;

  private GroupLoad() {}

  static ClosedLoop of(List<Node> groups, int outstanding) {
    return of(groups.size(), outstanding, (group, bytes) -> groups.get(group).submit(bytes));
  }

  /** Each command goes to the group that has been without one for the longest time. */
  static ClosedLoop of(
      int groups, int outstanding, BiFunction<Integer, byte[], CompletionStage<Outcome>> submit) {
    Queue<Integer> free = new ConcurrentLinkedQueue<>(IntStream.range(0, groups).boxed().toList());
    return new ClosedLoop(command -> {
      Integer group = free.remove();
      return submit.apply(group, command).whenComplete((outcome, failure) -> free.add(group));
    }, Math.min(groups, outstanding), PAYLOAD);
  }

  /** Gives each a command at once. Blocks until all are applied; returns how many were repeated. */
  static long submitToEach(List<Node> nodes) throws Exception {
    return untilAll(nodes, node -> node.submit(Payloads.random(PAYLOAD)), Outcome.Applied.class);
  }

  static void readEach(List<Node> nodes) throws Exception {
    untilAll(nodes, node -> node.read(new byte[0]), ReadOutcome.Answer.class);
  }

  private static <T> long untilAll(
      List<Node> nodes, Function<Node, CompletionStage<T>> request, Class<? extends T> success)
      throws Exception {
    List<Node> open = new ArrayList<>(nodes);
    LongAdder repeated = new LongAdder();
    HostCluster.await("all groups answer", () -> {
      List<T> outcomes = HostCluster.all(open.stream().map(request).toList());
      List<Node> failed = IntStream.range(0, open.size())
          .filter(i -> !success.isInstance(outcomes.get(i))).mapToObj(open::get).toList();
      open.clear();
      open.addAll(failed);
      repeated.add(failed.size());
      return failed.isEmpty();
    });
    return repeated.sum();
  }
}
