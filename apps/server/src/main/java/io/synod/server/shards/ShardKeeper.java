package io.synod.server.shards;

import io.synod.api.host.GroupSpec;
import io.synod.api.host.Host;
import io.synod.api.host.HostChange;
import io.synod.api.host.HostInfo;
import io.synod.api.plugin.Settings;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.security.SafeLog;
import io.synod.server.ServerSettings;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Makes sure that this host has the cluster's number of shards, and creates those that are missing
 * at its start. The last shard is created first, so its name tells the number. One that is deleted
 * later stays away, so that an operator can restore it. Works in the background. Thread-safe.
 */
public final class ShardKeeper {
  private static final SafeLog LOG = SafeLog.of(ShardKeeper.class);
  private static final String KEY = ServerSettings.KV_SHARDS.key();
  private static final int PAUSE_MILLIS = 1_000;

  private final Host host;
  private final Settings settings;
  private final int count;
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private volatile boolean agreed;
  private volatile boolean creating = true;
  private volatile String problem = "";

  /** This host must not go on. */
  private static final class RefusedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    RefusedException(String message) {
      super(message, null, false, false);
    }
  }

  public ShardKeeper(Host host, Settings settings) {
    this.host = host;
    this.settings = settings;
    this.count = settings.get(ServerSettings.KV_SHARDS);
  }

  /** The stage completes when the host has stopped, and fails if it has to stop. */
  public CompletionStage<Void> start() {
    host.stopped().whenComplete((done, failure) -> {
      if (failure == null) {
        ended.complete(null);
      } else {
        ended.completeExceptionally(failure);
      }
    });
    check();
    return ended;
  }

  /** Whether the cluster has this host's number of shards. Until then, it must serve no key. */
  public boolean isAgreed() {
    return agreed;
  }

  /** Whether missing shards can be expected soon. */
  public boolean isCreating() {
    return creating;
  }

  /** Why shards cannot be created, to be appended to a sentence; empty if nothing is known. */
  public String problem() {
    return problem.isEmpty() ? "" : ": " + problem;
  }

  private void check() {
    if (ended.isDone()) {
      return;
    }
    CompletableFuture.completedFuture(null).thenCompose(any -> agree())
        .thenCompose(any -> create(IntStream.range(0, count))).whenComplete((done, failure) -> {
          report(failure instanceof CompletionException ? failure.getCause() : failure);
          if (failure != null) {
            CompletableFuture.delayedExecutor(PAUSE_MILLIS, TimeUnit.MILLISECONDS, Runnable::run)
                .execute(this::check);
          }
        });
  }

  private void report(Throwable failure) {
    String now = failure == null ? "" : "" + failure.getMessage();
    if (failure instanceof RefusedException) {
      ended.completeExceptionally(failure);
    } else if (failure != null && failure.getCause() instanceof InvalidConfigurationException) {
      ended.completeExceptionally(new RefusedException(ServerSettings.KV_SHARD_VARIANT.key()
          + ", " + ServerSettings.KV_SHARD_COPIES.key() + ": " + now));
    } else if (!now.isEmpty() && !now.equals(problem) && !ended.isDone()) {
      LOG.warn("[{}] the shards are not complete yet; this host tries again: {}", host.name(), now);
    }
    problem = now;
    creating = false;
  }

  /** After a restart this needs no master. */
  private CompletionStage<Void> agree() {
    if (agreed || existing() >= count) {
      return CompletableFuture.completedFuture(null).thenRun(this::compare);
    }
    // A plan completes when this host is registered, and knows all earlier changes.
    return host.plan(new HostChange.Resume(host.name())).thenCompose(moves -> {
      if (existing() > 0) {
        return CompletableFuture.completedFuture(null);
      }
      host.hosts().stream().filter(HostInfo::live).forEach(this::compareWith);
      return create(IntStream.of(count - 1));
    }).thenRun(this::compare);
  }

  private int existing() {
    return IntStream.iterate(Shards.MAX, n -> n > 0, n -> n - 1)
        .filter(n -> exists(n - 1)).findFirst().orElse(0);
  }

  private boolean exists(int shard) {
    return host.group(Shards.name(shard)).isPresent();
  }

  private void compare() {
    int existing = agreed ? count : existing();
    if (existing != count) {
      throw new RefusedException(KEY + " = " + count + ", but this cluster has " + existing
          + " shards, up to " + Shards.name(existing - 1) + ". The number is fixed for the life of"
          + " a cluster: set " + KEY + " = " + existing + (existing > count ? "" : ". If "
          + Shards.name(count - 1) + " was deleted, restore or create it at a running host"));
    }
    agreed = true;
  }

  /** Of two hosts that begin at the same time, at least one sees the other. */
  private void compareWith(HostInfo other) {
    Optional.ofNullable(other.labels().get(HostLabels.SHARDS))
        .filter(theirs -> !theirs.equals("" + count)).ifPresent(theirs -> {
          throw new RefusedException(KEY + " = " + count + ", but " + other.name() + " has "
              + theirs + ". Give all hosts the same number");
        });
  }

  private CompletionStage<Void> create(IntStream shards) {
    List<CompletableFuture<?>> created = shards.filter(shard -> !exists(shard))
        .<CompletableFuture<?>>mapToObj(shard -> host.create(GroupSpec.named(Shards.name(shard))
            .variant(settings.get(ServerSettings.KV_SHARD_VARIANT))
            .copies(settings.get(ServerSettings.KV_SHARD_COPIES))).toCompletableFuture()).toList();
    return CompletableFuture.allOf(created.toArray(CompletableFuture<?>[]::new));
  }
}
