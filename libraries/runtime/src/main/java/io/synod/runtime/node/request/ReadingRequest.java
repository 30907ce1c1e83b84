package io.synod.runtime.node.request;

import io.synod.api.replication.ReplicatedStateMachine;
import java.util.concurrent.CompletableFuture;

/** A request of the embedding program that changes nothing, and waits for room for its answer. */
abstract class ReadingRequest<T> extends Request {
  public final CompletableFuture<T> stage = new CallerStage<>();
  private final MachineAccess access;
  private final T stopped;

  /** {@code stopped} is the outcome if the node ends first. */
  ReadingRequest(MachineAccess access, T stopped) {
    this.access = access;
    this.stopped = stopped;
  }

  abstract void ask(ReplicatedStateMachine machine);

  /** Returns the outcome. */
  T counted(MachineAccess counter, T outcome) {
    return outcome;
  }

  @Override
  public final void run() {
    access.requests().waiting().add(this);
    ask(access.machine());
  }

  public final boolean hasRoom() {
    return access.requests().hasRoom();
  }

  public final void accept(T outcome) {
    access.requests().waiting().remove(this);
    access.requests().completions().add(stage, counted(access, outcome));
  }

  @Override
  final void giveUp() {
    access.requests().completions().add(stage, counted(access, stopped));
  }

  @Override
  public final void abandoned() {
    access.requests().completeLate(stage, counted(access, stopped));
  }
}
