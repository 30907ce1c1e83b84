package io.synod.serving.gateway;

import io.synod.api.message.ClientMessage;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.node.NodeStatus;
import io.synod.api.reconfig.ConfigurationSource;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** What a node tells clients so that they choose a node that can serve them. Loop thread only. */
public final class ClientGuide {
  /** Thousands of clients may ask in each second. */
  private static final long STATE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final NodeId self;
  private final ConfigurationSource configurations;
  private final Supplier<NodeStatus> status;
  private final BooleanSupplier isWorkingOff;
  private final boolean advertises;
  private final LongSupplier nanos;
  private Era active;
  private Era decided;
  private Optional<ClientMessage.Members> members = Optional.empty();
  private Optional<String> refusal = Optional.empty();
  private ClientMessage state;
  private long stateNanos;

  /** {@code isWorkingOff}: requests wait only for their turn, and would do so at any node. */
  public ClientGuide(
      NodeId self, ConfigurationSource configurations, Supplier<NodeStatus> status,
      BooleanSupplier isWorkingOff, boolean advertises, LongSupplier nanos) {
    this.nanos = nanos;
    this.self = self;
    this.configurations = configurations;
    this.status = status;
    this.isWorkingOff = isWorkingOff;
    this.advertises = advertises;
  }

  /**
   * The nodes that serve clients, if clients are to be told. Those of a decided era count before it
   * is active, because the old members may be stopped as soon as it is.
   */
  Optional<ClientMessage.Members> members() {
    update();
    return members;
  }

  /** Why this node serves no clients: it does not receive the log. */
  Optional<String> refusal() {
    update();
    return refusal;
  }

  private void update() {
    if (configurations.active().equals(active) && configurations.latestDecided().equals(decided)) {
      return;
    }
    active = configurations.active();
    decided = configurations.latestDecided();
    Era last = Era.max(active, decided);
    Set<String> addresses = new LinkedHashSet<>();
    boolean serves = false;
    for (Era era : List.of(active, last)) {
      List<Member> all = configurations.known(era).map(Configuration::members).orElse(List.of());
      for (Member member : all) {
        if (member.role().learns()) {
          addresses.add(member.displayAddress());
          serves |= member.id().equals(self);
        }
      }
    }
    // A single node often has a loopback address, which leads a client of another host astray.
    boolean alone = serves && addresses.size() == 1;
    members = advertises && !alone
        ? Optional.of(new ClientMessage.Members(last, List.copyOf(addresses))) : Optional.empty();
    boolean auxiliary = configurations.activeConfiguration().isAuxiliary(self);
    refusal = serves ? Optional.empty() : Optional.of(self
        + (auxiliary ? " is an auxiliary and has no data" : " is not a member of the cluster")
        + (advertises ? "; use one of " + addresses : ""));
  }

  /** The answer to a ping. A client that left a queue would only join the end of another one. */
  ClientMessage answerTo(ConnectedClient client) {
    if (!client.hasGreeted()) {
      return new ClientMessage.Pong();
    }
    boolean isBusy = client.isInQuery() || client.isOwedAnswer()
        && state() instanceof ClientMessage.Working && isWorkingOff.getAsBoolean();
    return isBusy ? new ClientMessage.Working(true) : state();
  }

  /** A problem of the whole cluster is no reason to go to another node. */
  ClientMessage state() {
    long now = nanos.getAsLong();
    if (state == null || now - stateNanos >= STATE_NANOS) {
      stateNanos = now;
      NodeStatus known = status.get();
      state = known.problem().filter(problem -> known.localProblem())
          .<ClientMessage>map(ClientMessage.Stalled::new).orElse(new ClientMessage.Working(false));
    }
    return state;
  }
}
