package io.synod.runtime.node;

import io.synod.abd.AbdReplica;
import io.synod.api.abd.AbdNode;
import io.synod.api.message.ClientMessage;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Quorums;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Slot;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import io.synod.api.transport.ClientReceiver;
import io.synod.api.transport.ClientReceiver.ClientLink;
import io.synod.api.transport.Transport;
import io.synod.runtime.config.HeapShare;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.config.RuntimeSettings;
import io.synod.runtime.node.io.ProcessOutput;
import io.synod.runtime.node.loop.EventLoop;
import io.synod.runtime.node.monitor.MachineSpace;
import io.synod.runtime.node.request.RequestContext;
import io.synod.runtime.wiring.NodeAssembly;
import io.synod.runtime.wiring.NodeAssembly.StoreAndNetwork;
import io.synod.runtime.wiring.NodeLog;
import io.synod.security.SafeLog;
import io.synod.serving.space.DiskSpace;
import io.synod.serving.space.QueueSpace;
import java.security.SecureRandom;
import java.util.List;

/** Puts an {@link AbdReplica} into this process. It has none of the layers of a log. */
@SuppressWarnings("deprecation") // AbdReplica is deprecated only for users
final class RegisterNode implements NodeKind<AbdNode>, EventLoop.Turn {
  private static final SafeLog LOG = SafeLog.of(NodeStarter.class);

  private final NodeConfig config;
  private final StoreAndNetwork parts;
  private final NodeThreads threads;
  private final long queueBytes;
  private final ProcessOutput output;
  private final AbdReplica registers;
  private final RequestContext requests;
  private boolean holdsLog;
  private boolean holdsValues;
  private boolean holdsSettings;

  static RegisterNode open(NodeAssembly assembly, NodeThreads threads) throws StorageException {
    StoreAndNetwork parts = assembly.compose();
    try {
      return new RegisterNode(assembly.config(), parts, threads);
    } catch (RuntimeException | Error e) {
      parts.storage().close();
      throw e;
    }
  }

  private RegisterNode(NodeConfig config, StoreAndNetwork parts, NodeThreads threads) {
    this.config = config;
    this.parts = parts;
    this.threads = threads;
    NodeId self = config.node();
    queueBytes = HeapShare.limited(config).get(RuntimeSettings.QUEUE_BYTES);
    output = new ProcessOutput(self, storage(), transport(), threads.loop()::post);
    NodeContext context = new NodeContext(
        self, storage().identity().incarnation(), config.initialConfiguration(), output.effects(),
        threads.clock(), threads.timers(), new SecureRandom(), new NodeLog(LOG, self),
        config.settings());
    registers =
        new AbdReplica(context, new Quorums(config::quorum).apply(config.initialConfiguration()));
    DiskSpace space = MachineSpace.disk(self, storage(), config.data(), false);
    registers.disk(space::isShortForRewrite);
    requests = new RequestContext(threads.loop(), threads.completions(), threads.callbacks(),
        new RequestContext.Limits(
            queueBytes / 2, queueBytes,
            MachineSpace.capacity(self, space, MachineSpace.heapWatch(), QueueSpace.ALL)));
  }

  @Override
  public Storage storage() {
    return parts.storage();
  }

  @Override
  public Transport transport() {
    return parts.transport();
  }

  @Override
  public ProcessOutput output() {
    return output;
  }

  @Override
  public EventLoop.Turn turn() {
    return this;
  }

  @Override
  public boolean pending() {
    return output.effects().pending();
  }

  @Override
  public void end() throws StorageException {
    parts.label().set(registers.cluster());
    output.effects().endTurn(registers);
    threads.completions().handOver();
  }

  @Override
  public void recover(DurableRecord record) {
    holdsLog |= record instanceof DurableRecord.StoreConfirmed
        || record instanceof DurableRecord.DecidedUpTo || record instanceof DurableRecord.Learned
        || record instanceof DurableRecord.Checkpoint || record instanceof DurableRecord.Voted;
    holdsValues |= record instanceof DurableRecord.RegisterCopy;
    holdsSettings |= record instanceof DurableRecord.StoredSetting;
    registers.recover(record);
  }

  /** Registers would take a log for outdated records, and delete it. */
  @Override
  public void replayed(InstanceId neededSnapshot) throws StorageException {
    if (holdsLog) {
      throw new StorageException(config.node() + " has synod.variant = abd, but its store holds a"
          + " log. Its data is unchanged: start it with its former synod.variant");
    }
    List<String> keys = Quorums.keysAsParameters(
        config.module(Slot.QUORUM, Plugins.Quorum.class), config.settings())
        .stream().map(Setting::key).toList();
    if (holdsValues && !holdsSettings && !keys.isEmpty()) {
      throw new StorageException("an earlier release has written the registers of " + config.node()
          + " with the defaults of " + keys + ", so with other values reads could miss writes."
          + " They are unchanged: remove these keys");
    }
  }

  @Override
  public Transport.PeerReceiver peers() {
    return parts.label().before(threads.loop().receiver(registers, queueBytes));
  }

  @Override
  public ClientReceiver clients() {
    return new NoClients();
  }

  @Override
  public void start() {
    transport().peers(config.members());
    registers.start();
    LOG.info("[{}] atomic registers, listens on {}", config.node(), transport().listening());
  }

  @Override
  public AbdNode handle(Shutdown shutdown) {
    return new AbdNodeHandle(config.node(), threads.loop(), registers, requests, shutdown);
  }

  @Override
  public Shutdown.Resources resources() {
    return new Shutdown.Resources(
        transport()::close, storage().journal(), storage()::close, requests.waiting()::giveUpAll,
        () -> false);
  }

  /** Registers have no protocol for clients: clients of a log are disconnected. */
  private static final class NoClients implements ClientReceiver {
    @Override
    public void onClientMessage(ClientLink client, ClientMessage message) {
      client.send(new ClientMessage.Refusal(ClientMessage.Refusal.Kind.UNAVAILABLE, 0, 0,
          "this node keeps registers (synod.variant = abd) and serves no clients of a log"));
      client.close();
    }

    @Override
    public void onClientClosed(ClientLink client) {}
  }
}
