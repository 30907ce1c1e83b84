package io.synod.tools.torture.workload;

import io.synod.api.plugin.Settings;
import io.synod.api.replication.ReadMode;
import io.synod.api.transport.PeerAddress;
import io.synod.client.ClientSettings;
import io.synod.client.SynodClient;
import io.synod.tools.torture.cluster.TortureCluster;
import io.synod.tools.torture.cluster.TorturedShards;
import io.synod.tools.workload.JavaSession;
import io.synod.tools.workload.Session;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Connects Java clients to the servers of a fault test. */
record JavaClients(String transport, Optional<TorturedShards> shards) {
  JavaClients(TortureCluster cluster) {
    this(cluster.transport(), cluster.shards());
  }

  SynodClient connect(List<PeerAddress> nodes, Duration timeLimit) {
    return SynodClient.builder(TortureCluster.NAME).transport(transport).nodes(nodes)
        .settings(Settings.DEFAULTS.with(ClientSettings.REQUEST_TIMEOUT, timeLimit)
            .with(ClientSettings.LEARN_MEMBERS, false)) // a test chooses the nodes that it asks
        .build();
  }

  Session session(List<PeerAddress> nodes, ReadMode mode, Duration timeLimit) {
    SynodClient client = connect(nodes, timeLimit);
    return new JavaSession(
        key -> shards.map(all -> client.group(all.groupOf(key))).orElse(client), mode,
        client::close);
  }
}
