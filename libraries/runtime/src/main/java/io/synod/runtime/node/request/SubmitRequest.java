package io.synod.runtime.node.request;

import io.synod.api.replication.Outcome;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * A submitted command without an answer. The same object is the task in the queue, the entry in the
 * list of waiting requests, and the callback.
 */
public final class SubmitRequest extends Request implements Consumer<Outcome> {
  private final RequestContext context;
  private final byte[] command;
  public final CompletableFuture<Outcome> stage = new CompletableFuture<>();

  public SubmitRequest(RequestContext context, byte[] command) {
    this.context = context;
    this.command = command;
  }

  @Override
  public int weight() {
    return BASE_WEIGHT + command.length;
  }

  @Override
  public void run() {
    context.measurements().started(this);
    context.waiting().add(this);
    Optional<String> outage = context.outage();
    if (outage.isPresent()) {
      accept(new Outcome.Rejected(Outcome.Rejected.Reason.UNAVAILABLE, outage.get()));
    } else {
      context.machine().submit(command, this);
    }
  }

  @Override
  public void accept(Outcome outcome) {
    context.measurements().answered(this, outcome);
    context.waiting().remove(this);
    context.completions().add(stage, outcome);
  }

  @Override
  void giveUp() {
    context.completions().add(stage, new Outcome.Indeterminate(
        "the node stopped before the command's outcome was known"));
  }

  @Override
  public void abandoned() {
    context.completeLate(stage, RequestContext.CLOSED);
  }
}
