package io.synod.testkit.simulator.network;

import io.synod.api.message.Labeled;
import io.synod.api.message.Message;
import io.synod.api.model.ClusterId;
import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Plugins;
import io.synod.api.transport.NameClash;
import io.synod.api.transport.PeerAddress;
import io.synod.codec.handshake.Admission;
import io.synod.codec.handshake.Handshake;
import io.synod.codec.handshake.NameHolders;
import io.synod.node.peers.PeerNetwork;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The transport of one run of a process. As with TCP, a message goes to the address that the sender
 * has for its receiver, and only over a connection whose handshake both sides have accepted.
 */
public final class SimulatedTransport implements PeerNetwork {
  private final SimulatedNetwork network;
  private final int index;
  private final Plugins.LocalEndpoint endpoint;
  private final Supplier<ClusterId> cluster;
  private final Admission admission;
  /** Who has accepted a connection of this process, by the name under which it was called. */
  private final Map<NodeId, SimulatedTransport> outbound = new HashMap<>();
  private final Map<NodeId, SimulatedTransport> inbound = new HashMap<>();
  private final Map<NodeId, String> mismatches = new HashMap<>();
  private final Map<NodeId, NameClash> clashes = new HashMap<>();
  private Map<NodeId, PeerAddress> addresses = Map.of();
  private boolean closed;

  /** Listens at once, on the machine with that index. */
  public SimulatedTransport(SimulatedNetwork network, int index, NodeId self, Incarnation store,
      Supplier<ClusterId> cluster) {
    this.network = network;
    this.index = index;
    this.endpoint =
        new Plugins.LocalEndpoint(network.addresses().cluster(), self, store, Addresses.of(self));
    this.cluster = cluster;
    this.admission = new Admission(endpoint, this::shownId, new NameHolders(
        self, network.nextRun(), this::shownId, network::now, Duration.ZERO));
    network.addresses().bind(endpoint.listen(), this);
  }

  private ClusterId shownId() {
    return network.addresses().comparesIds() ? cluster.get() : ClusterId.NONE;
  }

  @Override
  public void reach(Map<NodeId, PeerAddress> known) {
    known.forEach((peer, address) -> {
      if (!addresses.getOrDefault(peer, address).equals(address)) {
        outbound.remove(peer);
        admission.names().moved(peer);
      }
    });
    addresses = new HashMap<>(known);
    admission.known(known.keySet().stream().map(NodeId::name).collect(Collectors.toSet()));
  }

  /** Where this process sends the messages for that peer. */
  public Optional<PeerAddress> addressOf(NodeId peer) {
    return Optional.ofNullable(addresses.get(peer));
  }

  @Override
  public void listenToAll(boolean all) {
    admission.listenToAll(all);
  }

  @Override
  public Duration timeToBeCalled() {
    return network.addresses().timeToBeCalled();
  }

  @Override
  public Optional<String> incompatibility(NodeId peer) {
    return Optional.ofNullable(mismatches.get(peer)).or(() -> admission.names().warning(peer));
  }

  @Override
  public Optional<NameClash> nameClash(NodeId peer) {
    return Optional.ofNullable(clashes.get(peer)).or(() -> admission.names().clash(peer));
  }

  /** Returns false if the message has not entered a link of the sender's own cluster. */
  public boolean send(NodeId to, Message message, boolean ahead) {
    SimulatedTransport listener = network.addresses().listenerAt(addresses.get(to));
    if (listener == null) {
      return false;
    }
    boolean isOwn = listener.network == network;
    // Whether a message for a process that is away is lost is up to the faults of the link.
    boolean isAway = listener.closed || isOwn && network.isCut(index, listener.index);
    if (isAway ? !isOwn || !listener.endpoint.self().equals(to) : !connects(to, listener)) {
      return false;
    }
    Message labeled = Labeled.sentBy(cluster.get(), message);
    if (isOwn) {
      network.send(index, listener.index, labeled, ahead);
    } else {
      listener.network.sendFromOutside(endpoint.self(), listener.index, labeled);
    }
    return isOwn;
  }

  private boolean connects(NodeId peer, SimulatedTransport listener) {
    if (outbound.get(peer) == listener && listener.keeps(this)) {
      return true;
    }
    outbound.remove(peer);
    Handshake.Hello hello =
        Handshake.Hello.ofPeer(endpoint, Handshake.MAX_FRAME, shownId(), admission.names().run());
    Handshake.Answer answer = Handshake.Answer.read(content(listener.answer(hello.frame())));
    mismatches.compute(
        peer, (id, before) -> answer.mismatch(peer, endpoint.self(), shownId()).orElse(null));
    clashes.compute(peer, (id, before) -> answer.nameClash(peer).orElse(null));
    boolean accepted = answer.refusal().isEmpty() && answer.unlessFrom(peer).isEmpty();
    if (accepted) {
      outbound.put(peer, listener);
      listener.inbound.put(endpoint.self(), this);
      BooleanSupplier isOpen = () -> listener.keeps(this)
          && network.addresses().listenerAt(addresses.get(peer)) == listener;
      admission.names().reached(answer, isOpen);
      listener.admission.names().calledBy(hello, isOpen);
    }
    return accepted;
  }

  private byte[] answer(byte[] frame) {
    Handshake.Hello hello = Handshake.Hello.read(content(frame));
    SimulatedTransport older = inbound.get(NodeId.of(hello.id()));
    String refusal = admission.wrongAddress(hello)
        .orElseGet(() -> admission.refusalOfPeer(hello, older != null && keeps(older)));
    if (refusal.isEmpty() && network.addresses().comparesIds()) {
      refusal = admission.refusalOfNamesake(hello);
    }
    return admission.answer(Handshake.MAX_VERSION, Handshake.MAX_FRAME, refusal).frame();
  }

  /** Only the newest connection of a name counts, and only while that name may send. */
  private boolean keeps(SimulatedTransport caller) {
    NodeId name = caller.endpoint.self();
    return !caller.closed && inbound.get(name) == caller && admission.admits(name.name());
  }

  private static ByteBuffer content(byte[] frame) {
    return ByteBuffer.wrap(frame).position(Integer.BYTES);
  }

  /** The process has ended. */
  public void close() {
    closed = true;
    outbound.clear();
    inbound.clear();
  }
}
