package io.synod.security;

import io.synod.api.model.NodeId;
import io.synod.api.plugin.Authentication;
import io.synod.api.plugin.KeysOffer;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.api.transport.ClientReceiver;
import io.synod.api.transport.ClientTransport;
import io.synod.api.transport.ForwardingTransport;
import io.synod.api.transport.MessageCodec;
import io.synod.api.transport.Transport;
import io.synod.api.transport.TransportException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Creates the transports of nodes, hosts and clients. Gives them the keys. A node whose transport
 * ignores them takes no clients through it, and warns: a stranger could still pose as a member.
 */
public final class SecuredTransports {
  private SecuredTransports() {}

  /** The transport of a node. */
  public static Transport node(
      Plugins.TransportPlugin plugin, Plugins.LocalEndpoint endpoint, Supplier<MessageCodec> codecs,
      Settings settings, Plugins.Log log) {
    Optional<OfferedKeys> offered = offer(settings, Optional.of(endpoint.self()));
    if (offered.isEmpty()) {
      return plugin.node(endpoint, codecs, settings, log);
    }
    OfferedKeys offer = offered.get();
    Transport made;
    try {
      made = plugin.node(endpoint, codecs, offer.addedTo(settings), log);
    } catch (RuntimeException e) {
      offer.close();
      throw e;
    }
    refusal(plugin, offer, settings).map(why -> why + ". A stranger could pose as a member"
        + (offer.required() ? ", and clients are refused" : "") + ". Choose a transport with TLS,"
        + " or, if other means secure this one, set " + SecuritySettings.SECURED.key() + " = "
        + plugin.name()).ifPresent(why -> {
          log.warn(why);
          offer.ignored(why);
          KeysOffer.in(settings).ifPresent(ofWhole -> ((OfferedKeys) ofWhole).ignored(why));
        });
    return new Gated(made, offer, offer.required() && !isExempt(plugin, settings), log);
  }

  private static final class Gated extends ForwardingTransport {
    private final OfferedKeys offer;
    private final boolean needsCertificate;
    private final Plugins.Log log;

    Gated(Transport inner, OfferedKeys offer, boolean needsCertificate, Plugins.Log log) {
      super(inner);
      this.offer = offer;
      this.needsCertificate = needsCertificate;
      this.log = log;
    }

    @Override
    public void start(PeerReceiver peers, ClientReceiver clients) throws TransportException {
      if (offer.taker() == OfferedKeys.Taker.PARTS) {
        inner.start(peers, clients); // each part has its own gate
      } else {
        inner.start(peers, new ClientGate(clients, offer, needsCertificate, log));
        offer.keys().follow();
      }
    }

    @Override
    public void close() {
      try (offer) {
        inner.close();
      }
    }
  }

  /** Why that transport of a node is open to strangers despite its certificates, if it is. */
  public static Optional<String> warning(Transport transport) {
    return transport instanceof Gated gated ? gated.offer.ignored() : Optional.empty();
  }

  /**
   * The transport of a client.
   *
   * @throws IllegalArgumentException if it would ignore the client's keys
   */
  public static ClientTransport client(
      Plugins.TransportPlugin plugin, String cluster, Supplier<MessageCodec> codecs,
      Settings settings) {
    Optional<OfferedKeys> offer = offer(settings, Optional.empty());
    ClientTransport made =
        plugin.client(cluster, codecs, offer.map(keys -> keys.addedTo(settings)).orElse(settings));
    Optional<String> refusal = offer.flatMap(keys -> refusal(plugin, keys, settings));
    if (refusal.isPresent()) {
      made.close();
      throw new IllegalArgumentException(refusal.get() + ". Choose a transport with TLS, or, if"
          + " other means secure this one, give the client no keys");
    }
    return made;
  }

  /** The use of TLS by a node with these transports and no {@link #warning}, for its status. */
  public static String status(List<Plugins.TransportPlugin> plugins, Settings settings) {
    TlsMode mode = TlsMode.of(settings);
    if (mode != TlsMode.OFF && plugins.stream().allMatch(SecuredTransports::isInProcess)) {
      mode = TlsMode.OFF;
    }
    boolean external = mode == TlsMode.ON && plugins.stream()
        .anyMatch(plugin -> SecuritySettings.isSecuredOtherwise(plugin.name(), settings));
    return external ? "external" : mode.name().toLowerCase(Locale.ROOT);
  }

  private static Optional<OfferedKeys> offer(Settings settings, Optional<NodeId> node) {
    OfferedKeys.takeAs(OfferedKeys.Taker.PARTS, settings);
    return OfferedKeys.open(settings, node);
  }

  private static boolean isInProcess(Plugins.TransportPlugin plugin) {
    return plugin.authentication() == Authentication.SAME_PROCESS;
  }

  private static boolean isExempt(Plugins.TransportPlugin plugin, Settings settings) {
    return isInProcess(plugin) || SecuritySettings.isSecuredOtherwise(plugin.name(), settings);
  }

  private static Optional<String> refusal(
      Plugins.TransportPlugin plugin, OfferedKeys offer, Settings settings) {
    boolean declares = plugin.authentication() != Authentication.NONE;
    boolean uses = switch (offer.taker()) {
      case NOBODY -> false;
      case PLUGIN -> declares;
      case NETTY, PARTS -> true;
    };
    return uses || isExempt(plugin, settings) ? Optional.empty()
        : Optional.of(Keys.origin(settings) + " demands TLS, but the transport " + plugin.name()
            + (declares ? " has not asked for its TransportKeys" : " declares no authentication"));
  }
}
