package io.synod.security;

import io.synod.api.model.NodeId;
import io.synod.api.plugin.KeysOffer;
import io.synod.api.plugin.Settings;
import io.synod.api.plugin.TransportKeys;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSession;

/** The keys of one transport, at a node also the roles, and who has taken them. Thread-safe. */
public final class OfferedKeys implements KeysOffer, TransportKeys, AutoCloseable {
  /** Who has taken them. */
  enum Taker {
    NOBODY,
    /** It is believed only if it also declares TLS. */
    PLUGIN,
    /** It uses them, whatever its decorators declare. */
    NETTY,
    /** Several transports, each of which has got an offer of its own. */
    PARTS
  }

  private final Keys keys;
  private final Optional<ClientRoles> roles;
  private final boolean required;
  private volatile Taker taker = Taker.NOBODY;
  private volatile Optional<String> ignored = Optional.empty();

  private OfferedKeys(Keys keys, Optional<NodeId> node, Settings settings) {
    this.keys = keys;
    this.roles = node.map(self -> new ClientRoles(self, settings));
    this.required = !SecuritySettings.isMixed(settings);
  }

  /** A new offer for that node, or else for a client; empty without certificates. */
  static Optional<OfferedKeys> open(Settings settings, Optional<NodeId> node) {
    return node.map(self -> Keys.ofNode(settings, self.name(), Keys.Reports.NONE))
        .orElseGet(() -> Keys.of(settings)).map(keys -> new OfferedKeys(keys, node, settings));
  }

  /** Takes the offer for the transport {@code netty}, which also works without one. */
  public static Optional<OfferedKeys> forNetty(Settings settings, Optional<NodeId> node) {
    return takeAs(Taker.NETTY, settings).or(() -> open(settings, node));
  }

  static Optional<OfferedKeys> takeAs(Taker taker, Settings settings) {
    Optional<OfferedKeys> offer = KeysOffer.in(settings).map(OfferedKeys.class::cast);
    offer.ifPresent(found -> found.taker = taker);
    return offer;
  }

  Settings addedTo(Settings settings) {
    return settings.with(SETTING, this);
  }

  Taker taker() {
    return taker;
  }

  /** Why the transport, or a part of it, counts as one without these keys. */
  Optional<String> ignored() {
    return ignored;
  }

  void ignored(String why) {
    ignored = Optional.of(why);
  }

  public Keys keys() {
    return keys;
  }

  /** Only for a node. */
  public ClientRoles roles() {
    return roles.orElseThrow();
  }

  @Override
  public TransportKeys take() {
    if (taker == Taker.NOBODY) {
      taker = Taker.PLUGIN;
    }
    return this;
  }

  @Override
  public SSLContext context() {
    return keys.context();
  }

  @Override
  public SSLParameters parameters() {
    return keys.server().getSSLParameters();
  }

  @Override
  public boolean isNode(SSLSession session, NodeId node) {
    return Identity.ofPeer(session).contains(Identity.node(node.name()));
  }

  @Override
  public boolean required() {
    return required;
  }

  @Override
  public void close() {
    keys.stopFollowing();
    roles.ifPresent(ClientRoles::close);
  }
}
