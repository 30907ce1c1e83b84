package io.synod.server;

import io.synod.api.membership.Cancellation;
import io.synod.api.membership.Change;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.membership.ChangePlan;
import io.synod.api.membership.DiskState;
import io.synod.api.membership.MemberSetup;
import io.synod.api.membership.Membership;
import io.synod.api.membership.MembershipStatus;
import io.synod.api.membership.MembershipStatus.MemberStatus;
import io.synod.api.model.Configuration;
import io.synod.api.model.ConsensusMode;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** Membership whose answers a test gives: n1 to n3 in era 7, with n4 on its way. */
public final class FakeMembership implements Membership {
  /** What one asked for. */
  public record Asked(Optional<Era> expected, Change change) {}

  /** The active configuration. */
  public static final Configuration BEFORE = new Configuration(List.of(
      Member.initial("n1", "127.0.0.1:7371"), Member.initial("n2", "127.0.0.1:7372"),
      Member.initial("n3", "127.0.0.1:7373")), "majority", Optional.of(ConsensusMode.FAST));
  private static final Era ERA = new Era(7);

  private final List<Asked> asked = Collections.synchronizedList(new ArrayList<>());
  private final CompletableFuture<ChangeOutcome> outcome = new CompletableFuture<>();
  private volatile Optional<String> doing = Optional.empty();
  private volatile List<String> refusals = List.of();
  private volatile Optional<ChangePlan.FaultTolerance> tolerance = Optional.empty();
  private volatile Cancellation cancellation = new Cancellation(List.of(), List.of());

  /** Sets the outcome of all changes. */
  public void end(ChangeOutcome with) {
    outcome.complete(with);
  }

  /** Changes fail with this. */
  public void fail(RuntimeException with) {
    outcome.completeExceptionally(with);
  }

  /** What the status says that a change is doing. */
  public void doing(String what) {
    doing = Optional.of(what);
  }

  /** The status says that these members tolerate one failure. */
  public void tolerateOneOf(Member... members) {
    Configuration judged = new Configuration(List.of(members), "cheap");
    tolerance = Optional.of(
        new ChangePlan.FaultTolerance(judged, 1, List.of(), judged.ids().subList(0, 2)));
  }

  /** Why plans would be refused. */
  public void refuse(String... reasons) {
    refusals = List.of(reasons);
  }

  /** The changes and plans asked for. */
  public List<Asked> asked() {
    return asked;
  }

  @Override
  public CompletionStage<MembershipStatus> status() {
    return CompletableFuture.completedFuture(new MembershipStatus(ERA, BEFORE, ERA.next(),
        Optional.of(new Change.Remove(NodeId.of("n1")).applyTo(BEFORE)), doing, List.of(
            standing("n1", 90, Duration.ZERO), standing("n2", 80, Duration.ofMinutes(1)),
            standing("n4", 30, Duration.ofMillis(20))), tolerance));
  }

  private static MemberStatus standing(String id, long decided, Duration silence) {
    return new MemberStatus(NodeId.of(id), Optional.of(new Incarnation(0xab)),
        Optional.of(InstanceId.of(decided)), Optional.of(ERA), Optional.of(silence),
        BEFORE.member(NodeId.of(id)).isPresent(), false,
        DiskState.GOOD, false, Optional.of(new MemberSetup(
            id.equals("n2") ? "rocksdb" : "file", "netty+shm", "mixed", "lease", "1.0 (abc)",
            "thrifty", "fast")));
  }

  @Override
  public CompletionStage<ChangePlan> plan(Change change) {
    asked.add(new Asked(Optional.empty(), change));
    Configuration after = change.applyTo(BEFORE);
    ChangePlan.FaultTolerance now = new ChangePlan.FaultTolerance(
        BEFORE, 1, List.of(NodeId.of("n2")), List.of(NodeId.of("n1"), NodeId.of("n3")));
    return CompletableFuture.completedFuture(new ChangePlan(ERA, now, now,
        new ChangePlan.FaultTolerance(after, 2, List.of(), after.ids()),
        List.of(new ChangePlan.SnapshotTransfer(NodeId.of("n4"), 3 << 20, 1234)), refusals,
        List.of("mind the gap")));
  }

  @Override
  public CompletionStage<ChangeOutcome> change(Change change, Consumer<String> heard) {
    return change(Optional.empty(), change, heard);
  }

  @Override
  public CompletionStage<ChangeOutcome> change(Era era, Change change, Consumer<String> heard) {
    return change(Optional.of(era), change, heard);
  }

  private CompletionStage<ChangeOutcome> change(
      Optional<Era> era, Change change, Consumer<String> heard) {
    heard.accept("asked for");
    asked.add(new Asked(era, change));
    return outcome.copy();
  }

  /** The outcome of a change that was made. */
  public static ChangeOutcome active(Change change, String... safeToStop) {
    return new ChangeOutcome.Active(
        ERA.next(), change.applyTo(BEFORE), List.of(safeToStop).stream().map(NodeId::of).toList());
  }

  /** Sets the result of a cancellation. */
  public void cancels(Cancellation outcome) {
    cancellation = outcome;
  }

  @Override
  public CompletionStage<Cancellation> cancel() {
    return CompletableFuture.completedFuture(cancellation);
  }

  @Override
  public CompletionStage<NodeId> transferLeadership(NodeId to) {
    if (BEFORE.member(to).isEmpty()) {
      throw new IllegalArgumentException(to + " is not a member");
    }
    return to.equals(NodeId.of("n3"))
        ? CompletableFuture.failedFuture(new IllegalStateException("n3 does not lead after 10 s"))
        : CompletableFuture.completedFuture(to);
  }
}
