package io.synod.serving.host;

import io.synod.api.host.GroupId;
import io.synod.api.host.HostInfo;
import io.synod.api.message.ClientMessage;
import io.synod.api.model.NodeId;
import io.synod.host.directory.GroupEntry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/** Finds the replica of a group for a client, or the hosts that have one. Thread-safe. */
public final class GroupFinder {
  /** Below the connect timeout of a client, so that it learns why it gets no channel. */
  private static final long MASTER_MILLIS = 1_000;
  /** With their other fields, the answers fit into the smallest frame that can be configured. */
  private static final int ADDRESS_BYTES = 2_500;
  private static final int REASON_LENGTH = 400;

  private final NodeId self;
  private final KnownGroups known;
  private final Function<String, CompletionStage<Optional<ServingReplica>>> replicas;
  private final Supplier<CompletionStage<Void>> catchUp;
  private final boolean advertises;
  private final LongFunction<Executor> afterMillis;
  /** For those who wait for a question to the master that has not been asked yet; or null. */
  private CompletableFuture<Boolean> nextAnswer;
  private boolean asking;

  sealed interface Found {}

  record Here(ServingReplica replica) implements Found {}

  record NotHere(String reason) implements Found {}

  record NoGroup(String reason) implements Found {}

  /** {@code generation} is 0 if the group is not known. */
  public record Place(long generation, List<String> hosts) {}

  /** {@code catchUp} completes when {@code known} has all changes that were made before. */
  public GroupFinder(NodeId self, KnownGroups known,
      Function<String, CompletionStage<Optional<ServingReplica>>> replicas,
      Supplier<CompletionStage<Void>> catchUp, boolean advertises,
      LongFunction<Executor> afterMillis) {
    this.afterMillis = afterMillis;
    this.self = self;
    this.known = known;
    this.replicas = replicas;
    this.catchUp = catchUp;
    this.advertises = advertises;
  }

  /** Never fails. This host may be late to hear of a group, so only the master can deny one. */
  CompletionStage<Found> find(String group) {
    try {
      GroupId.checkedName(group);
    } catch (IllegalArgumentException e) {
      return CompletableFuture.completedStage(new NoGroup(e.getMessage()));
    }
    if (known.entry(group).isPresent()) {
      return replica(group);
    }
    return caughtUp().thenCompose(current -> known.entry(group).isPresent() ? replica(group)
        : CompletableFuture.completedStage(current
            ? new NoGroup("no group is named " + group + ": it was never created, or is deleted")
            : new NotHere(self + " knows no group " + group + ", and the placement service does not"
                + " answer")));
  }

  private CompletionStage<Found> replica(String group) {
    return replicas.apply(group).handle((replica, failure) -> {
      if (failure == null) {
        return replica.<Found>map(Here::new)
            .orElseGet(() -> new NotHere(self + " has no replica of " + group));
      }
      String why = String.valueOf(
          (failure instanceof CompletionException ? failure.getCause() : failure).getMessage());
      return new NotHere(why.substring(0, Math.min(why.length(), REASON_LENGTH)));
    });
  }

  /** One question at a time serves all who have waited before it was asked. */
  private CompletionStage<Boolean> caughtUp() {
    CompletableFuture<Boolean> answer;
    synchronized (this) {
      if (nextAnswer == null || nextAnswer.isDone()) {
        CompletableFuture<Boolean> limited = new CompletableFuture<>();
        afterMillis.apply(MASTER_MILLIS).execute(() -> limited.complete(false));
        nextAnswer = limited;
      }
      answer = nextAnswer;
      if (asking) {
        return answer;
      }
      asking = true;
    }
    ask();
    return answer;
  }

  private void ask() {
    CompletableFuture<Boolean> answer;
    synchronized (this) {
      answer = nextAnswer;
      nextAnswer = null;
      asking = answer != null;
    }
    if (answer != null) {
      catchUp.get().whenComplete((done, failure) -> {
        answer.complete(failure == null);
        ask();
      });
    }
  }

  /** Rises whenever {@link #place} may give another answer. */
  long changes() {
    return known.changes();
  }

  /**
   * Live hosts with a fit replica come first, and among them the preferred leader. During a move it
   * may have no state yet, so the client should stay where it is.
   */
  public Place place(String name) {
    return known.entry(name).map(group -> {
      NodeId best = group.layout().moving() ? self : group.layout().preferred().host();
      List<NodeId> serving = serving(group);
      return new Place(group.id().generation(), addresses(known.hosts().stream()
          .filter(host -> serving.contains(host.name()))
          .sorted(Comparator.comparing((HostInfo host) -> !host.live())
              .thenComparing(host -> known.isUnfit(name, host.name()))
              .thenComparing(host -> !host.name().equals(best))).toList()));
    }).orElse(new Place(0, List.of()));
  }

  /** The hosts of the copies with the state, which an auxiliary lacks. */
  public static List<NodeId> serving(GroupEntry group) {
    List<NodeId> hosts = new ArrayList<>();
    for (int i = 0; i < group.layout().copies().size(); i++) {
      if (group.shape().roles().get(i).learns()) {
        hosts.add(group.layout().copies().get(i).host());
      }
    }
    group.layout().leaving().forEach(copy -> hosts.add(copy.host()));
    return hosts;
  }

  ClientMessage.Hosts hosts() {
    List<HostInfo> all = known.hosts();
    List<String> own = addresses(all.stream().filter(host -> host.name().equals(self)).toList());
    return new ClientMessage.Hosts(own.isEmpty() ? "" : own.get(0), addresses(all.stream()
        .filter(host -> !host.name().equals(self))
        .sorted(Comparator.comparing(host -> !host.isReady() || host.draining())).toList()));
  }

  private List<String> addresses(List<HostInfo> hosts) {
    List<String> addresses = new ArrayList<>();
    int bytes = 0;
    for (HostInfo host : hosts) {
      bytes += host.address().toString().length() + 2;
      if (advertises && bytes <= ADDRESS_BYTES) {
        addresses.add(host.address().toString());
      }
    }
    return addresses;
  }

  boolean isHost(String name) {
    return known.hosts().stream().anyMatch(host -> host.name().name().equals(name));
  }
}
