package io.synod.benchmarks.jgroups;

import io.synod.api.model.InstanceId;
import io.synod.api.replication.Outcome;
import io.synod.security.Keys;
import io.synod.testkit.cluster.NodeAddresses;
import io.synod.testkit.cluster.Wait;
import io.synod.tools.bench.peers.ComparedSystem;
import io.synod.tools.bench.peers.Setup;
import io.synod.tools.cluster.Wiring;
import java.io.ByteArrayInputStream;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jgroups.JChannel;
import org.jgroups.raft.RaftHandle;
import org.jgroups.raft.Settable;
import org.jgroups.raft.client.ClientStub;
import org.jgroups.util.DefaultSocketFactory;

/** The channels of one group; commands are sent to the leader's channel. */
final class JgroupsSystem implements ComparedSystem {
  private static final Outcome APPLIED = new Outcome.Applied(InstanceId.FIRST, new byte[0]);

  private final List<JChannel> channels = new ArrayList<>();
  private final List<RaftHandle> handles = new ArrayList<>();
  private final List<CountingStateMachine> machines = new ArrayList<>();
  private RaftHandle leader;
  private Optional<ClientStub> client = Optional.empty();

  static JgroupsSystem start(Setup setup, Wiring wiring) throws Exception {
    JgroupsSystem system = new JgroupsSystem();
    for (int i = 0; i < setup.nodes(); i++) {
      system.add("n" + (i + 1), stack(i, wiring.addresses(), setup), wiring.keys(i),
          new CountingStateMachine(setup.delays().at(i)));
    }
    system.awaitLeader();
    setup.delays().leads(system.handles.indexOf(system.leader));
    if (setup.deployment().remote()) {
      int port = wiring.addresses().get(system.handles.indexOf(system.leader)).redis().port();
      system.client = Optional.of(new ClientStub(InetAddress.getLoopbackAddress(), port).start());
    }
    return system;
  }

  private void add(String id, String stack, Optional<Path> keys, CountingStateMachine machine)
      throws Exception {
    JChannel channel = new JChannel(
        new ByteArrayInputStream(stack.getBytes(StandardCharsets.UTF_8)));
    channel.name(id);
    if (keys.isPresent()) {
      channel.getProtocolStack().getTransport()
          .setSocketFactory(new DefaultSocketFactory(Keys.open(keys.get()).context()));
    }
    RaftHandle handle = new RaftHandle(channel, machine);
    handle.raftId(id);
    channels.add(channel);
    machines.add(machine);
    handles.add(handle);
    channel.connect("bench");
  }

  /** A node that joins under load does not catch up until the load pauses. */
  private void awaitLeader() throws InterruptedException {
    if (!Wait.until(Duration.ofMinutes(2), 10,
        () -> channels.stream().allMatch(each -> each.getView().size() == channels.size()))) {
      throw new IllegalStateException("the nodes have not found each other after two minutes");
    }
    leader = Wait.until(Duration.ofMinutes(1), 10,
        () -> handles.stream().filter(RaftHandle::isLeader).findFirst(), Optional::isPresent)
        .orElseThrow(() -> new IllegalStateException("no leader after a minute"));
  }

  /**
   * The project's raft.xml with TCP and credits as in JGroups' tcp.xml, and without delays. The
   * default cache of 1,024 entries is too small for the outstanding commands, so that nodes would
   * read them back from their files to apply them. FD_SOCK is left out: it would connect to the
   * transport's external port and block it, so that the third node would not find the others.
   */
  private static String stack(int node, List<NodeAddresses> ports, Setup setup) {
    NodeAddresses own = ports.get(node);
    String hosts = ports.stream().map(each -> "127.0.0.1[" + each.member().port() + "]")
        .collect(Collectors.joining(","));
    String members = IntStream.rangeClosed(1, ports.size()).mapToObj(i -> "n" + i)
        .collect(Collectors.joining(","));
    return """
        <config xmlns="urn:org:jgroups">
          <TCP bind_addr="127.0.0.1" bind_port="%d" port_range="0" tcp_nodelay="true"
               external_addr="127.0.0.1" external_port="%d"
               recv_buf_size="5M" send_buf_size="5M" thread_pool.min_threads="2"
               thread_pool.max_threads="100" bundler.max_size="64K" diag.enabled="false"/>
          <TCPPING initial_hosts="%s" port_range="0"/>
          <MERGE3 max_interval="30000" min_interval="10000"/>
          <FD_ALL3/>
          <VERIFY_SUSPECT timeout="1500"/>
          <pbcast.NAKACK2 use_mcast_xmit="false"/>
          <UNICAST3 conn_expiry_timeout="0"/>
          <pbcast.STABLE desired_avg_gossip="50000" max_bytes="4M"/>
          <raft.NO_DUPES/>
          <pbcast.GMS print_local_addr="false" join_timeout="2000"/>
          <UFC max_credits="10M" min_threshold="0.4"/>
          <MFC max_credits="10M" min_threshold="0.4"/>
          <FRAG4 frag_size="60K"/>
          <raft.ELECTION/>
          <raft.RAFT members="%s" raft_id="n%d" log_dir="%s" log_use_fsync="%b"
                     log_class="org.jgroups.protocols.raft.FileBasedLog" max_log_size="64M"
                     max_log_cache_size="16384"/>
          <raft.REDIRECT/>
          <raft.CLIENT bind_addr="127.0.0.1" port="%d"/>
        </config>
        """.formatted(own.listen().port(), own.member().port(), hosts, members, node + 1,
        setup.directory(), setup.durable(), own.redis().port());
  }

  @Override
  public CompletionStage<Outcome> submit(byte[] command) {
    try {
      Settable target = client.isPresent() ? client.get() : leader;
      return target.setAsync(command, 0, command.length).handle((result, failure) ->
          failure == null ? APPLIED : new Outcome.Indeterminate(failure.toString()));
    } catch (Exception e) { // The library declares this exception.
      return CompletableFuture.completedFuture(new Outcome.Indeterminate(e.toString()));
    }
  }

  @Override
  public long applied(int node) {
    return machines.get(node).count();
  }

  @Override
  public void close() {
    client.ifPresent(ClientStub::stop);
    channels.forEach(JChannel::close);
  }
}
