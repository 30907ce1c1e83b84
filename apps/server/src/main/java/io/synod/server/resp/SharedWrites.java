package io.synod.server.resp;

import io.synod.api.node.Node;
import io.synod.api.replication.Outcome;
import io.synod.runtime.node.TimedCommands;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;

/**
 * Submits the writes that one event loop has read from all its connections together, so that those
 * for one node share an instance. That event loop only.
 */
final class SharedWrites {
  private final Executor loop;
  private IdentityHashMap<Node, List<Write>> waiting = new IdentityHashMap<>(1);

  private record Write(TimedCommands.Command command, BiConsumer<Outcome, Throwable> then) {}

  SharedWrites(Executor loop) {
    this.loop = loop;
  }

  /** {@code then} is called on any thread. */
  void submit(Node node, TimedCommands.Command command, BiConsumer<Outcome, Throwable> then) {
    if (waiting.isEmpty()) {
      loop.execute(this::submitWaiting); // tasks run after the connections are read
    }
    waiting.computeIfAbsent(node, any -> new ArrayList<>()).add(new Write(command, then));
  }

  private void submitWaiting() {
    IdentityHashMap<Node, List<Write>> writes = waiting;
    waiting = new IdentityHashMap<>(1);
    writes.forEach(SharedWrites::submitAll);
  }

  private static void submitAll(Node node, List<Write> writes) {
    List<CompletionStage<Outcome>> stages =
        TimedCommands.submit(node, writes.stream().map(Write::command).toList());
    for (int i = 0; i < writes.size(); i++) {
      stages.get(i).whenComplete(writes.get(i).then());
    }
  }
}
