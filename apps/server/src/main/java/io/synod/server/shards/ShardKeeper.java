package io.synod.server.shards;

import io.synod.api.host.GroupSpec;
import io.synod.api.host.HostChange;
import io.synod.api.host.HostInfo;
import io.synod.api.node.Health;
import io.synod.api.plugin.Settings;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.host.ServerHost;
import io.synod.security.SafeLog;
import io.synod.server.ServerSettings;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Makes sure that this host has the number of shards that the master stores, and creates those that
 * have never existed. One that is deleted stays away until an operator restores or creates it.
 * In a cluster that was founded for a restore, all do. Works in the background. Thread-safe.
 */
public final class ShardKeeper {
  private static final SafeLog LOG = SafeLog.of(ShardKeeper.class);
  private static final String KEY = ServerSettings.KV_SHARDS.key();
  /** Also a constant of the master, so that no host creates shards, whatever its file says. */
  private static final String RESTORE = ServerSettings.KV_RESTORE.key();
  private static final String REPAIR =
      ": restore its backup with 'synod groups restore', or begin empty with 'synod groups create'";
  private static final int PAUSE_MILLIS = 1_000;

  private final ServerHost host;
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

  public ShardKeeper(ServerHost host, Settings settings) {
    this.host = host;
    this.settings = settings;
    this.count = settings.get(ServerSettings.KV_SHARDS);
  }

  /** The shards of a cluster whose master has these constants, once it has stored their number. */
  public static Optional<Shards> stored(Map<String, String> constants) {
    return Optional.ofNullable(constants.get(KEY)).map(Integer::parseInt).map(Shards::new);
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

  /** Why that shard does not exist, and what to do. */
  public String absence(int shard) {
    if (awaitsRestore() && !hasExisted(shard)) {
      return Shards.name(shard) + " waits for its data: run 'synod restore'" + problem();
    } else if (host.group(Shards.name(shard)).isPresent()) {
      return Shards.name(shard) + " is served when this host has joined the placement service"
          + problem();
    }
    return Shards.name(shard) + (isDeleted(shard) ? " is deleted" + repair()
        : " does not exist" + problem());
  }

  private String repair() {
    return REPAIR + (awaitsRestore() ? ". If 'synod restore' was interrupted, run it again" : "");
  }

  private boolean awaitsRestore() {
    return settings.get(ServerSettings.KV_RESTORE) || host.constant(RESTORE).isPresent();
  }

  /** Says which shards wait for a restore or are deleted, if there are any. */
  public Optional<String> warning() {
    long waiting = IntStream.range(0, count).filter(shard -> !hasExisted(shard)).count();
    if (awaitsRestore() && waiting > 0) {
      return Optional.of(waiting + " of " + count + " shards wait for their data, and serve no key:"
          + " run 'synod restore --server'");
    }
    return IntStream.range(0, count).filter(this::isDeleted).mapToObj(Shards::name)
        .reduce((one, other) -> one + ", " + other)
        .map(names -> "no key of a deleted shard is served (" + names + ")" + repair());
  }

  private void check() {
    if (ended.isDone()) {
      return;
    }
    CompletableFuture.completedFuture(null).thenCompose(any -> agree())
        .thenCompose(any -> create(IntStream.range(0, count))).thenCompose(any -> store())
        .whenComplete((stored, failure) -> {
          report(failure instanceof CompletionException ? failure.getCause() : failure);
          if (failure != null || !stored) {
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
    if (agreed || IntStream.range(0, count).allMatch(this::hasExisted)) {
      return CompletableFuture.completedFuture(null).thenRun(this::compare);
    }
    // A plan completes when this host is registered, and knows all earlier changes.
    return host.plan(new HostChange.Resume(host.name())).thenCompose(moves -> {
      if (known() > 0) {
        return CompletableFuture.completedFuture(null);
      }
      host.hosts().stream().filter(HostInfo::live).forEach(this::compareWith);
      return awaitsRestore() ? reserve() : create(IntStream.of(count - 1));
    }).thenRun(this::compare);
  }

  /** In this order: a host that finds only the number would create the shards. */
  private CompletionStage<Void> reserve() {
    return host.define(RESTORE, "true").thenCompose(stored -> {
      if (!stored) {
        throw new IllegalStateException("start all hosts of synod.members, with this release");
      }
      return store();
    }).thenAccept(stored -> {});
  }

  /** False while the level of the cluster cannot store the number. */
  private CompletionStage<Boolean> store() {
    return (host.constant(KEY).isPresent() ? CompletableFuture.completedFuture(true)
        : host.define(KEY, "" + count)).thenApply(stored -> {
          compare();
          return stored;
        });
  }

  /** The cluster's number of shards; 0 if it has none yet. */
  private int known() {
    return host.constant(KEY).map(Integer::parseInt).orElseGet(this::byNames);
  }

  /**
   * Until the number is stored. Every release creates the last shard first, so the oldest name is
   * that of a shard. Any other deleted name above this host's number may have been a mistake.
   */
  private int byNames() {
    List<Integer> named = IntStream.range(0, Shards.MAX).filter(this::hasExisted).boxed()
        .sorted(Comparator.comparingLong(
            shard -> host.lastGroup(Shards.name(shard)).orElseThrow().generation())).toList();
    return named.stream()
        .filter(shard -> shard < count || shard.equals(named.get(0)) || !isDeleted(shard))
        .mapToInt(shard -> shard + 1).max().orElse(0);
  }

  private boolean hasExisted(int shard) {
    return host.lastGroup(Shards.name(shard)).isPresent();
  }

  private boolean isDeleted(int shard) {
    return hasExisted(shard) && host.group(Shards.name(shard)).isEmpty();
  }

  private void compare() {
    int known = agreed && host.constant(KEY).isEmpty() ? count : known();
    if (settings.get(ServerSettings.KV_RESTORE) && host.constant(RESTORE).isEmpty()) {
      throw new RefusedException(RESTORE + " = true, but this cluster has begun without it, and has"
          + " its shards. Remove the key, or start all hosts with it and with empty directories");
    }
    agreed = known == count;
    if (!agreed) {
      throw new RefusedException(KEY + " = " + count + ", but this cluster has " + known
          + " shards, up to " + Shards.name(known - 1) + ". The number is fixed for the life of"
          + " a cluster: set " + KEY + " = " + known);
    }
  }

  /** Of two hosts that begin at the same time, at least one sees the other. */
  private void compareWith(HostInfo other) {
    if (host.constant(RESTORE).isEmpty()
        && other.labels().containsKey(HostLabels.RESTORE) != awaitsRestore()) {
      throw new RefusedException("only one of " + host.name() + " and " + other.name() + " has "
          + RESTORE + " = true. Give all hosts the same value");
    }
    Optional.ofNullable(other.labels().get(HostLabels.SHARDS))
        .filter(theirs -> !theirs.equals("" + count)).ifPresent(theirs -> {
          throw new RefusedException(KEY + " = " + count + ", but " + other.name() + " has "
              + theirs + ". Give all hosts the same number");
        });
  }

  private CompletionStage<Void> create(IntStream shards) {
    List<CompletableFuture<?>> created = shards
        .filter(shard -> !hasExisted(shard) && !awaitsRestore())
        .<CompletableFuture<?>>mapToObj(shard -> host.create(GroupSpec.named(Shards.name(shard))
            .variant(settings.get(ServerSettings.KV_SHARD_VARIANT))
            .copies(settings.get(ServerSettings.KV_SHARD_COPIES))).toCompletableFuture()).toList();
    return CompletableFuture.allOf(created.toArray(CompletableFuture<?>[]::new));
  }

  /** Whether this host knows the shards, and whether they are as its file wants them. */
  public Health health() {
    boolean complete = isAgreed() && (!isCreating() || awaitsRestore()
        || IntStream.range(0, count).allMatch(this::hasExisted));
    return new Health(complete ? Optional.empty()
        : Optional.of("this host cannot serve all keys until it knows the shards" + problem()),
        warning())
        .and(new Health(Optional.empty(), singleCopy()));
  }

  /** A shard that was created or changed to one copy does not grow by itself. */
  private Optional<String> singleCopy() {
    if (settings.get(ServerSettings.KV_SHARD_COPIES) == 1 || host.hosts().size() < 2) {
      return Optional.empty();
    }
    return IntStream.range(0, count).mapToObj(Shards::name)
        .filter(name -> host.group(name).filter(group -> group.hosts().size() == 1).isPresent())
        .findFirst().map(name -> "shards with only one replica, such as " + name + ", have a single"
            + " copy of their data, which is lost with its disk. With three hosts, run: synod"
            + " groups change 'shard-*' --copies 3. If one replica is enough, set "
            + ServerSettings.KV_SHARD_COPIES.key() + " = 1");
  }
}
