package io.synod.api.node;

import io.synod.api.MayGrow;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Whether a replica or a host is healthy: it is if it answers, and reports no problem. Readiness
 * probes, status pages, metrics and the overview of hosts all show this answer. Immutable.
 *
 * <p>A replica has a problem if it
 *
 * <ul>
 *   <li>is no member, has no vote, or has another log or cluster than its peers;
 *   <li>knows no leader that answers, or leads without a quorum;
 *   <li>is still catching up;
 *   <li>has no space for commands, or too few members have;
 *   <li>has settings with which it cannot serve;
 *   <li>or has requests that have made no progress for some seconds, for whatever reason.
 * </ul>
 *
 * <p>Later releases may add components.
 *
 * @param problem why it is not ready, and what to do
 * @param warning what needs an operator although it serves, and what to do
 */
@MayGrow
public record Health(Optional<String> problem, Optional<String> warning) {
  /** Neither a problem nor a warning. */
  public static final Health GOOD = new Health(Optional.empty(), Optional.empty());

  private static final long ANSWER_SECONDS = 5;

  /** Not ready, for that reason. */
  public static Health failing(String problem) {
    return new Health(Optional.of(problem), Optional.empty());
  }

  /**
   * Asks that node. Any thread; does not block. The stage completes within five seconds, on any
   * thread, and never fails: a node that has stopped or does not answer has a problem.
   */
  public static CompletionStage<Health> of(Node node) {
    return of(CompletableFuture.completedFuture(node).thenCompose(Node::status));
  }

  /** The same for a status that has just been asked for. */
  public static CompletionStage<Health> of(CompletionStage<NodeStatus> status) {
    return status.toCompletableFuture().thenApply(NodeStatus::health).exceptionally(Health::unknown)
        .completeOnTimeout(
            failing("the node's loop did not answer within " + ANSWER_SECONDS + " s"),
            ANSWER_SECONDS, TimeUnit.SECONDS);
  }

  private static Health unknown(Throwable failure) {
    Throwable cause = failure instanceof CompletionException && failure.getCause() != null
        ? failure.getCause() : failure;
    return failing(Objects.requireNonNullElse(cause.getMessage(), cause.toString()));
  }

  /** Whether it should get requests. */
  public boolean isReady() {
    return problem.isEmpty();
  }

  /** Together with another part of the process: the first problem, and both warnings. */
  public Health and(Health other) {
    return new Health(problem.or(other::problem),
        Stream.concat(warning.stream(), other.warning.stream()).reduce((a, b) -> a + ". " + b));
  }
}
