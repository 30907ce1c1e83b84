package io.synod.security;

import io.synod.api.model.NodeId;
import io.synod.api.plugin.Authentication;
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
 * Creates the transports of nodes, hosts and clients. Gives them the keys, and refuses those that
 * would ignore them. It would not suffice to refuse only their clients: a stranger could still
 * call itself a member.
 */
public final class SecuredTransports {
  private SecuredTransports() {}

  /** The transport of a node. Its {@code start} fails if it would leave the node open. */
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
    if (offer.taker() == OfferedKeys.Taker.PARTS) {
      offer.close();
      return made;
    }
    return new ForwardingTransport(made) {
      @Override
      public void start(PeerReceiver peers, ClientReceiver clients) throws TransportException {
        Optional<String> refusal = refusal(plugin, offer, settings);
        if (refusal.isPresent()) {
          throw new TransportException(refusal.get() + ", so everybody who reaches "
              + endpoint.self() + " could act as a client or member. Choose a transport with TLS,"
              + " or, if other means secure this one, set " + SecuritySettings.SECURED.key() + " = "
              + plugin.name() + " (docs/security.md)", null);
        }
        inner.start(peers, new ClientGate(
            clients, offer.roles(), offer.required() && !isExempt(plugin, settings), log));
        offer.keys().follow();
      }

      @Override
      public void close() {
        try (offer) {
          inner.close();
        }
      }
    };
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

  /** The use of TLS by a node that has started with these transports, for its status. */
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
