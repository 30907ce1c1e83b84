package io.synod.client.core;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A request of the caller, and the stage that will have its outcome. */
abstract class Pending<T> extends ClientEvent {
  private final CompletableFuture<T> stage = new CompletableFuture<>();
  private final long deadline;
  private T outcome;

  Pending(long deadline) {
    this.deadline = deadline;
  }

  /** The stage that the caller gets. */
  final CompletionStage<T> stage() {
    return stage;
  }

  final long deadline() {
    return deadline;
  }

  /**
   * Whether the outcome is known, even if the caller does not have it yet. Client's thread only.
   */
  final boolean settled() {
    return outcome != null;
  }

  /** Sets the outcome; only the first one counts. Client's thread only. */
  final boolean settle(T outcome) {
    if (this.outcome != null) {
      return false;
    }
    this.outcome = outcome;
    return true;
  }

  /** Completes the stage with the outcome, and so runs the callbacks that are chained to it. */
  final void tell() {
    stage.complete(outcome);
  }

  /** The client closes and this request was never sent. */
  abstract void refuseAsClosed(ClientCore core);
}
