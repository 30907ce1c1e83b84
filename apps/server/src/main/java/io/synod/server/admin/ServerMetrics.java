package io.synod.server.admin;

import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.synod.api.host.GroupId;
import io.synod.api.model.NodeId;
import io.synod.api.node.Health;
import io.synod.api.node.Node;
import io.synod.api.node.NodeObserver;
import io.synod.api.node.NodeObserver.CommandTimes;
import io.synod.api.node.NodeObserver.LeaderChange;
import io.synod.api.node.NodeResources;
import io.synod.metrics.NodeMetrics;
import io.synod.server.http.AdminResponse;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** The metrics of a node or a host, and of its process, for Prometheus. Thread-safe. */
public final class ServerMetrics implements AutoCloseable {
  private static final String TYPE = "text/plain; version=0.0.4; charset=utf-8";

  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final NodeMetrics replicas = new NodeMetrics(registry);
  private final RecentMeasurements recent = new RecentMeasurements();
  private final Map<Node, GroupId> hosted = new ConcurrentHashMap<>();
  /** Makes the gauges current. Set once, before the port listens. */
  private volatile Supplier<CompletionStage<?>> update;
  private JvmGcMetrics collections;

  /** Receives the measurements of a single node. */
  public NodeObserver observer() {
    return replicas;
  }

  /** Adds up the replicas of a host. Leaves out what would need a series for each replica. */
  public NodeObserver hostObserver() {
    return new NodeObserver() {
      @Override
      public void command(CommandTimes times) {
        replicas.command(times);
      }

      @Override
      public void forced(long nanos) {
        replicas.forced(nanos);
      }

      @Override
      public void roundTrip(NodeId peer, long nanos) {
        replicas.roundTrip(ReplicaGauges.hostOf(peer), nanos);
      }

      @Override
      public void leaderChanged(NodeId leader, LeaderChange reason) {
        replicas.leaderChanged(leader, reason);
      }
    };
  }

  /** A replica of the host has started. */
  public void onReplica(GroupId group, Node replica) {
    hosted.put(replica, group);
    replica.stopped().whenComplete((done, failure) -> hosted.remove(replica));
  }

  /** Receives the node's measurements for the dashboard. */
  public NodeObserver dashboard() {
    return recent;
  }

  /** What the dashboard shows of the measurements. */
  RecentMeasurements recent() {
    return recent;
  }

  /** Adds the state of a node that has started. */
  void watch(Node started, Supplier<Health> ports) {
    replicas.watch(started, ports);
    update = () -> Answers.soon(replicas.update());
  }

  /** Adds the state of a host, and removes the meter that {@link #hostObserver} never feeds. */
  void watch(RecentOverview host, Supplier<NodeResources> resources) {
    registry.find("synod.snapshot.progress").meters().forEach(registry::remove);
    OverviewGauges gauges = new OverviewGauges(registry, resources);
    ReplicaGauges ofReplicas = new ReplicaGauges(registry, hosted);
    update = () -> host.get().thenCompose(view -> {
      gauges.show(view);
      return ofReplicas.update(view);
    });
  }

  /** The current values, in the text format of Prometheus. */
  CompletionStage<AdminResponse> page() {
    measureProcess();
    return update.get().thenApply(done -> new AdminResponse(
        HttpResponseStatus.OK, TYPE, registry.scrape().getBytes(StandardCharsets.UTF_8)));
  }

  /** From the first request on, so that a server starts faster. */
  private synchronized void measureProcess() {
    if (collections == null) {
      collections = new JvmGcMetrics();
      collections.bindTo(registry);
      new JvmMemoryMetrics().bindTo(registry);
      new ProcessorMetrics().bindTo(registry);
      new UptimeMetrics().bindTo(registry);
    }
  }

  @Override
  public synchronized void close() {
    if (collections != null) {
      collections.close();
    }
    registry.close();
  }
}
