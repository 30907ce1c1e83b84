package io.synod.tools.bench.groups;

import io.synod.api.node.Node;
import io.synod.api.replication.Outcome;
import io.synod.tools.load.ClosedLoop;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

/** Makes loads in which no group has more than one outstanding command. */
final class GroupLoad {
  static final int PAYLOAD = 128;

  private final ScheduledExecutorService later = ClosedLoop.retries();
  private final byte[] command = command();

  /** Without zeros, so that it differs from the unused part of a file. */
  static byte[] command() {
    byte[] command = new byte[PAYLOAD];
    Arrays.fill(command, (byte) 'x');
    return command;
  }

  ClosedLoop of(List<Node> groups, int outstanding) {
    return of(groups.size(), outstanding, (group, bytes) -> groups.get(group).submit(bytes));
  }

  /** Each command goes to the group that has been without one for the longest time. */
  ClosedLoop of(
      int groups, int outstanding, BiFunction<Integer, byte[], CompletionStage<Outcome>> submit) {
    Queue<Integer> free = new ConcurrentLinkedQueue<>(IntStream.range(0, groups).boxed().toList());
    return new ClosedLoop(unused -> {
      Integer group = free.remove();
      return submit.apply(group, command).whenComplete((outcome, failure) -> free.add(group));
    }, Math.min(groups, outstanding), 1, later);
  }
}
