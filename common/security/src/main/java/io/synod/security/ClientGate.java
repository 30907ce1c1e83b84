package io.synod.security;

import io.synod.api.message.ClientMessage;
import io.synod.api.plugin.Plugins;
import io.synod.api.transport.ClientReceiver;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Stands between any transport and a node with certificates, and enforces the roles. */
final class ClientGate implements ClientReceiver {
  private static final int MAX_REASONS = 100;

  private final ClientReceiver node;
  private final ClientRoles roles;
  private final boolean needsCertificate;
  private final Optional<String> refusalOfAll;
  private final Plugins.Log log;
  private final Map<ClientLink, Optional<ClientCertificate>> callers = new ConcurrentHashMap<>();
  /** Each is logged once, because a refused client keeps calling. */
  private final Set<String> reasons = ConcurrentHashMap.newKeySet();

  ClientGate(ClientReceiver node, OfferedKeys offer, boolean needsCertificate, Plugins.Log log) {
    this.node = node;
    this.roles = offer.roles();
    this.refusalOfAll = offer.ignored().filter(why -> needsCertificate);
    this.needsCertificate = needsCertificate;
    this.log = log;
  }

  @Override
  public void onClientMessage(ClientLink client, ClientMessage message) {
    if (refusalOfAll.isPresent()) {
      refuse(client, refusalOfAll.get());
      return;
    } else if (roles.isPassing()) {
      node.onClientMessage(client, message);
      return;
    }
    Optional<ClientCertificate> caller =
        callers.computeIfAbsent(client, link -> link.tlsSession().map(ClientCertificate::ofPeer));
    if (caller.isPresent()) {
      if (!roles.pass(caller.get(), client, message, node)) {
        refuse(client, caller.get().refusal());
      }
    } else if (needsCertificate) {
      refuse(client, "the transport shows no certificate for it. Give the client its keys, and let"
          + " the transport and its decorators implement ClientLink.tlsSession");
    } else {
      node.onClientMessage(client, message);
    }
  }

  private void refuse(ClientLink client, String reason) {
    if (reasons.size() < MAX_REASONS && reasons.add(reason)) {
      log.warn("refuses a client: " + reason);
    }
    client.close();
  }

  @Override
  public void onClientClosed(ClientLink client) {
    callers.remove(client);
    node.onClientClosed(client);
  }

  @Override
  public boolean isMember(String id) {
    return node.isMember(id);
  }
}
