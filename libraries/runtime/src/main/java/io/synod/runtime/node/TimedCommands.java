package io.synod.runtime.node;

import io.synod.api.message.CallerTime;
import io.synod.api.node.Node;
import io.synod.api.replication.Outcome;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * A node that takes commands whose callers have time limits of their own, as at the Redis port.
 * Under overload it rejects a command in time for that limit, not for its own request time-out.
 */
public interface TimedCommands {
  /** {@code limit} holds from the moment of the call. */
  record Command(byte[] bytes, CallerTime.Limit limit) {}

  /** As {@link Node#submitAll}. */
  List<CompletionStage<Outcome>> submitTimed(List<Command> commands);

  /** The same for any node. One that knows no limits goes by its own time-out. */
  static List<CompletionStage<Outcome>> submit(Node node, List<Command> commands) {
    return node instanceof TimedCommands timed ? timed.submitTimed(commands)
        : node.submitAll(commands.stream().map(Command::bytes).toList());
  }
}
