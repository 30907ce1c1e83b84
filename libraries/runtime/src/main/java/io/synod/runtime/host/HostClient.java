package io.synod.runtime.host;

import io.synod.api.host.GroupId;
import io.synod.api.host.HostInfo;
import io.synod.api.log.LogOutcome;
import io.synod.api.log.Position;
import io.synod.api.model.ClusterId;
import io.synod.api.model.InstanceId;
import io.synod.api.node.ClusterAccess;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.api.plugin.Slot;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;
import io.synod.api.transport.ClientTransport;
import io.synod.api.transport.PeerAddress;
import io.synod.client.core.ClientRequests;
import io.synod.client.core.CoreSettings;
import io.synod.client.loop.RunningClient;
import io.synod.codec.KryoCodec;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.runtime.config.NodeConfig;
import io.synod.security.SecuredTransports;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;

/**
 * The client with which a host reaches all groups. It starts at its first request, because most
 * hosts never need it. Thread-safe.
 */
final class HostClient implements AutoCloseable {
  private final NodeConfig config;
  private final Optional<Executor> executor;
  private final PeerAddress self;
  /** All hosts, because they may be configured not to name each other to clients. */
  private final CopyOnWriteArrayList<PeerAddress> hosts;
  private volatile RunningClient running;
  private volatile ClusterId cluster = ClusterId.NONE;
  private boolean closed;

  HostClient(NodeConfig config, PeerAddress self, Optional<Executor> executor) {
    this.config = config;
    this.executor = executor;
    this.self = self;
    this.hosts = new CopyOnWriteArrayList<>(List.of(self));
  }

  void changed(List<HostInfo> all) {
    List<PeerAddress> addresses = all.stream().map(HostInfo::address).toList();
    hosts.addAllAbsent(addresses);
    hosts.removeIf(known -> !known.equals(self) && !addresses.contains(known));
  }

  void joined(ClusterId known) {
    cluster = known;
  }

  ClusterAccess access() {
    return new Access(Optional.empty());
  }

  private synchronized RunningClient start() {
    if (running == null) {
      Settings settings = config.settings()
          .with(CoreSettings.COMMAND_BYTES, config.get(ReplicationSettings.MAX_COMMAND));
      ClientTransport transport = SecuredTransports.client(
          config.module(Slot.TRANSPORT, Plugins.TransportPlugin.class),
          config.cluster(), KryoCodec::new, settings);
      RunningClient started = new RunningClient(config.cluster(), hosts, settings, transport,
          new SecureRandom(), executor, transport::close);
      if (closed) {
        started.close(0); // so that it refuses all requests
      }
      running = started;
    }
    return running;
  }

  @Override
  public void close() {
    close(0);
  }

  /** Refuses new requests, and blocks for up to that time while earlier ones end. */
  void close(long graceNanos) {
    synchronized (this) {
      closed = true;
    }
    if (running != null) {
      running.close(graceNanos);
    }
  }

  private final class Access implements ClusterAccess {
    private final Optional<String> group;
    private volatile ClientRequests requests;

    Access(Optional<String> group) {
      this.group = group;
    }

    private ClientRequests requests() {
      if (requests == null) {
        requests = start().requests(group);
      }
      return requests;
    }

    @Override
    public CompletionStage<Outcome> submit(byte[] command) {
      return requests().submit(command);
    }

    @Override
    public CompletionStage<ReadOutcome> read(ReadMode mode, InstanceId minIndex, byte[] query) {
      return requests().read(mode, minIndex, query);
    }

    @Override
    public CompletionStage<LogOutcome> readLog(Position after, int maxBytes) {
      return requests().readLog(after, maxBytes);
    }

    @Override
    public Optional<String> groupName() {
      return group;
    }

    @Override
    public ClusterId hostsId() {
      return cluster;
    }

    @Override
    public ClusterAccess group(String name) {
      return new Access(Optional.of(GroupId.checkedName(name)));
    }
  }
}
