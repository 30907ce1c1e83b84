package io.synod.admin;

import io.netty.channel.EventLoop;
import io.synod.admin.http.EventStream;
import io.synod.api.membership.DiskState;
import io.synod.api.membership.MembershipStatus.MemberStatus;
import io.synod.api.model.NodeId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Looks at the cluster once a second, remembers the last minutes, and sends both to the open
 * dashboards as server-sent events. Everything happens on one event loop.
 */
final class Dashboard {
  private static final int REMEMBERED = 15 * 60;

  private final Supplier<CompletionStage<ClusterView>> views;
  private final EventStream events;
  private final RecentMeasurements recent;
  private final Deque<Sample> samples = new ArrayDeque<>();

  /**
   * What the charts need of one moment.
   *
   * @param lag how many instances the last member that answers is behind
   * @param latency the parts of the average latency, in microseconds
   * @param troubles the members that do not answer ({@code silent}) or have a {@code slow} or
   *     {@code full} disk
   */
  private record Sample(
      long at, String leader, String ballot, long era, long commands, long waiting, long lag,
      Map<String, Long> latency, List<String> members, Map<String, String> troubles,
      String problem) {
    static Sample of(ClusterView view, Map<String, Long> latency) {
      return new Sample(
          System.currentTimeMillis(), view.node().leader().map(NodeId::name).orElse(null),
          view.node().promised().toString(), view.known().active().number(),
          view.node().commands(), view.node().pendingCommands(), lag(view), latency,
          view.known().configuration().ids().stream().map(NodeId::name).toList(), troubles(view),
          view.health().problem().orElse(null));
    }

    private static Map<String, String> troubles(ClusterView view) {
      Map<String, String> troubles = new TreeMap<>();
      for (MemberStatus member : view.known().memberStatuses()) {
        if (view.known().configuration().member(member.id()).isPresent()) {
          if (!member.isHeard() && !member.reserve()) {
            troubles.put(member.id().name(), "silent");
          } else if (member.disk() != DiskState.GOOD) {
            troubles.put(member.id().name(), member.disk().name().toLowerCase(Locale.ROOT));
          }
        }
      }
      return troubles;
    }

    private static long lag(ClusterView view) {
      return view.known().memberStatuses().stream()
          .filter(MemberStatus::isHeard).flatMap(member -> member.decided().stream())
          .mapToLong(decided -> view.node().decided().minus(decided)).filter(lag -> lag > 0)
          .max().orElse(0);
    }
  }

  Dashboard(
      Supplier<CompletionStage<ClusterView>> views, EventStream events, RecentMeasurements recent) {
    this.views = views;
    this.events = events;
    this.recent = recent;
    events.history(() -> Map.of("samples", samples));
  }

  /** Begins to look at the cluster. */
  void start() {
    events.loop().execute(this::look);
  }

  /** A node that does not answer adds nothing; the page notices the silence. */
  private void look() {
    EventLoop loop = events.loop();
    views.get().whenComplete((view, failure) -> {
      if (!loop.isShuttingDown()) {
        loop.schedule(this::look, 1, TimeUnit.SECONDS);
        loop.execute(() -> Optional.ofNullable(view).ifPresent(this::show));
      }
    });
  }

  private void show(ClusterView view) {
    Sample sample = Sample.of(view, recent.takeLatency());
    samples.add(sample);
    if (samples.size() > REMEMBERED) {
      samples.remove();
    }
    events.send("state", Map.of(
        "sample", sample, "status", view.status(), "members", view.members(),
        "warnings", recent.warnings()));
  }
}
