package io.synod.runtime.node.request;

import io.synod.api.message.CallerTime;
import io.synod.api.replication.Outcome;
import io.synod.replication.session.Admission;
import io.synod.replication.session.TimedCaller;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * A submitted command without an answer. The same object is the task in the queue, the entry in the
 * list of waiting requests, and the callback.
 */
public final class SubmitRequest extends Request
    implements Consumer<Outcome>, TimedCaller, Admission.Caller {
  private final MachineAccess access;
  private final byte[] command;
  private final BiConsumer<byte[], Consumer<Outcome>> submit;
  private final Optional<CallerTime.Limit> limit;
  private final boolean isAdmitted;
  public final CompletableFuture<Outcome> stage = new CallerStage<>();

  /** On the caller's thread. {@code submit} takes the command on the loop. */
  public SubmitRequest(MachineAccess access, byte[] command,
      BiConsumer<byte[], Consumer<Outcome>> submit, Optional<CallerTime.Limit> limit) {
    this.limit = limit;
    this.submit = submit;
    this.access = access;
    this.command = command;
    this.isAdmitted = access.extras().admitsUnchanged(command);
  }

  @Override
  public Optional<CallerTime.Limit> limit() {
    return limit;
  }

  @Override
  public boolean isAdmitted() {
    return isAdmitted;
  }

  @Override
  public int weight() {
    return BASE_WEIGHT + command.length;
  }

  @Override
  public void run() {
    access.requests().waiting().add(this);
    access.measurements().started(this);
    Optional<String> full = access.requests().capacity().fullSpace(command.length);
    if (access.check().isNeeded(false, full.isPresent())) {
      access.check().ask(List.of(command), false, full.isPresent(),
          verdict -> take(full, verdict.freeSpace()),
          late -> accept(new Outcome.Rejected(Outcome.Rejected.Reason.OVERLOADED, late)));
    } else {
      take(full, false);
    }
  }

  private void take(Optional<String> full, boolean freesSpace) {
    Optional<String> outage = access.outage().get();
    if (access.requests().capacity().refusalBySpace(command.length, full, freesSpace).isPresent()) {
      accept(new Outcome.Rejected(Outcome.Rejected.Reason.OVERLOADED, full.orElseThrow()));
    } else if (outage.isPresent()) {
      accept(new Outcome.Rejected(Outcome.Rejected.Reason.UNAVAILABLE, outage.get()));
    } else {
      submit.accept(command, this);
    }
  }

  @Override
  public void accept(Outcome outcome) {
    access.measurements().answered(this, outcome);
    access.requests().waiting().remove(this);
    access.requests().completions().add(stage, access.counted(outcome));
  }

  @Override
  void giveUp() {
    access.requests().completions().add(stage, access.counted(new Outcome.Indeterminate(
        "the node stopped before the command's outcome was known")));
  }

  @Override
  public void abandoned() {
    access.requests().completeLate(stage, access.counted(RequestContext.CLOSED));
  }
}
