package io.synod.runtime.node.request;

import io.synod.api.replication.ReplicatedStateMachine;
import java.util.concurrent.CompletableFuture;

/** A request of the embedding program that changes nothing, and waits for room for its answer. */
abstract class ReadingRequest<T> extends Request {
  public final CompletableFuture<T> stage = new CompletableFuture<>();
  private final MachineAccess access;
  private final T stopped;

  /** {@code stopped} is the outcome if the node ends first. */
  ReadingRequest(MachineAccess access, T stopped) {
    this.access = access;
    this.stopped = stopped;
  }

  abstract void ask(ReplicatedStateMachine machine);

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
    access.requests().completions().add(stage, outcome);
  }

  @Override
  final void giveUp() {
    access.requests().completions().add(stage, stopped);
  }

  @Override
  public final void abandoned() {
    access.requests().completeLate(stage, stopped);
  }
}
