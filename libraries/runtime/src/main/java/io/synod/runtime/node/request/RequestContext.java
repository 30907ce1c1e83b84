package io.synod.runtime.node.request;

import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadOutcome;
import io.synod.callbacks.CallbackExecutor;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.runtime.node.loop.EventLoop;
import io.synod.serving.space.Capacity;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * What the requests of the embedding program have in common: their limits, those that wait, and how
 * they are answered.
 */
public final class RequestContext {
  /** Limits for waiting requests and for one request. */
  public record Limits(long queueBytes, long requestBytes, Capacity capacity) {}

  static final Outcome CLOSED = new Outcome.Rejected(
      Outcome.Rejected.Reason.CLOSED, "the node is stopped");

  private final EventLoop loop;
  private final CallerFutures completions;
  private final CallbackExecutor callbacks;
  private final Limits limits;
  private final Request.Waiting waiting = new Request.Waiting();

  public RequestContext(
      EventLoop loop, CallerFutures completions, CallbackExecutor callbacks, Limits limits) {
    this.loop = loop;
    this.completions = completions;
    this.callbacks = callbacks;
    this.limits = limits;
  }

  public EventLoop loop() {
    return loop;
  }

  /** Why a command of that size cannot wait for the loop. May be called on any thread. */
  public Optional<Outcome> refusalOfCommand(int bytes) {
    if (bytes > limits.requestBytes) {
      return Optional.of(
          new Outcome.Rejected(Outcome.Rejected.Reason.TOO_LARGE, tooLarge(bytes)));
    }
    if (loop.isStopping()) { // also if close() has given up because the loop hangs
      return Optional.of(CLOSED);
    }
    if (completions.waiting() > limits.queueBytes) {
      return Optional.of(new Outcome.Rejected(
          Outcome.Rejected.Reason.OVERLOADED, "the callbacks of earlier requests have not run yet;"
              + " make them faster or submit less"));
    }
    return limits.capacity.refusalByMemory(bytes)
        .map(full -> new Outcome.Rejected(Outcome.Rejected.Reason.OVERLOADED, full));
  }

  /**
   * A command was queued. While earlier ones are answered, it waits for those that follow them. Not
   * with an executor of the user, where its own answer need not wait for a slow callback.
   */
  public void wakeForCommand() {
    if (!callbacks.hasOwnThread() || !loop.wakeUp().isAnswering() || loop.hasEnded()) {
      loop.wake();
    }
  }

  Capacity capacity() {
    return limits.capacity;
  }

  /** Why the heap or the disk cannot take that many bytes now. May be called on any thread. */
  public Optional<String> lackOfSpace(int bytes) {
    return limits.capacity.refusal(bytes);
  }

  /** Why a query of that size cannot be accepted now. May be called on any thread. */
  public Optional<ReadOutcome> refusalOfQuery(int bytes) {
    if (bytes > limits.requestBytes) {
      return Optional.of(new ReadOutcome.Failed("the query is too large: " + tooLarge(bytes)));
    }
    return loop.isStopping() ? Optional.of(ReadRequest.STOPPED)
        : limits.capacity.refusalOfQuery(bytes).map(ReadOutcome.Unavailable::new);
  }

  /** Whether callbacks keep up, so that results do not fill the heap. Loop thread only. */
  boolean hasRoom() {
    return completions.waitingWithTurn() <= limits.queueBytes;
  }

  /** The limit of the bytes of waiting requests. */
  public long queueBytes() {
    return limits.queueBytes;
  }

  private String tooLarge(int bytes) {
    return bytes + " bytes are more than " + ReplicationSettings.MAX_COMMAND.key() + " = "
        + limits.requestBytes;
  }

  /** Loop thread only. */
  CallerFutures completions() {
    return completions;
  }

  /** Loop thread only. */
  public Request.Waiting waiting() {
    return waiting;
  }

  /** Completes a request that never ran. May be called on any thread. */
  <T> void completeLate(CompletableFuture<T> stage, T value) {
    callbacks.run(() -> stage.complete(value));
  }

  /** Fails a request that never ran and has no outcome for this. May be called on any thread. */
  void failLate(CompletableFuture<?> stage, Throwable cause) {
    callbacks.run(() -> stage.completeExceptionally(cause));
  }
}
