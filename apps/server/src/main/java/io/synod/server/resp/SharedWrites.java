package io.synod.server.resp;

import io.synod.api.node.Node;
import io.synod.api.replication.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;

/**
 * Submits the writes that one event loop has read from all its connections together, so that they
 * share an instance. That event loop only.
 */
final class SharedWrites {
  private final Node node;
  private final Executor loop;
  private final List<Write> waiting = new ArrayList<>();

  private record Write(byte[] command, BiConsumer<Outcome, Throwable> then) {}

  SharedWrites(Node node, Executor loop) {
    this.node = node;
    this.loop = loop;
  }

  /** {@code then} is called on any thread. */
  void submit(byte[] command, BiConsumer<Outcome, Throwable> then) {
    waiting.add(new Write(command, then));
    if (waiting.size() == 1) {
      loop.execute(this::submitWaiting); // tasks run after the connections are read
    }
  }

  private void submitWaiting() {
    List<Write> writes = List.copyOf(waiting);
    waiting.clear();
    List<CompletionStage<Outcome>> stages =
        node.submitAll(writes.stream().map(Write::command).toList());
    for (int i = 0; i < writes.size(); i++) {
      stages.get(i).whenComplete(writes.get(i).then());
    }
  }
}
