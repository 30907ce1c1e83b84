package io.synod.security;

import io.synod.api.message.ClientMessage;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Settings;
import io.synod.api.transport.ClientReceiver;
import io.synod.api.transport.ClientReceiver.ClientLink;
import java.util.List;
import java.util.Optional;

/** Passes to a node only the requests that the certificate of their client allows. Thread-safe. */
public final class ClientRoles implements AutoCloseable {
  private final String self;
  private final Optional<Accounts> accounts;
  private final List<String> logReaders;
  @SuppressWarnings("ThreadLocalUsage") // The check of one node must not count at another.
  private final ThreadLocal<Boolean> passing = ThreadLocal.withInitial(() -> false);

  ClientRoles(NodeId self, Settings settings) {
    this.self = self.name();
    this.accounts = Accounts.of(settings);
    this.logReaders = SecuritySettings.logReaders(settings);
  }

  /** The role of a client with this certificate at this moment. */
  public Optional<Role> roleOf(ClientCertificate caller, ClientReceiver node) {
    return caller.role(accounts, id -> id.equals(self) || node.isMember(id));
  }

  /** Passes a request on or answers it; false if its client has no role, and must be cut off. */
  public boolean pass(
      ClientCertificate caller, ClientLink link, ClientMessage message, ClientReceiver node) {
    Optional<Role> role = roleOf(caller, node);
    if (role.isEmpty()) {
      return false;
    }
    if (message.content() instanceof ClientMessage.ReadLog && !showsLogTo(caller, role.get())) {
      refuse(link, message, "this user may not read the log: add the name to "
          + SecuritySettings.LOG_READERS.key() + " of the nodes");
    } else if (message.content() instanceof ClientMessage.Join
        && !role.get().includes(Role.ADMIN)) {
      refuse(link, message, "the certificate of the caller has the role " + role.get().label()
          + ", which may not change the members");
    } else if (role.get() == Role.READ) {
      ReaderRequests.take(message.content(), answer -> link.send(message.withContent(answer)),
          allowed -> deliver(link, message.withContent(allowed), node));
    } else {
      deliver(link, message, node);
    }
    return true;
  }

  private static void refuse(ClientLink link, ClientMessage request, String why) {
    request.refusal(why).map(request::withContent).ifPresent(link::send);
  }

  private void deliver(ClientLink link, ClientMessage message, ClientReceiver node) {
    passing.set(true);
    try {
      node.onClientMessage(link, message);
    } finally {
      passing.set(false);
    }
  }

  /**
   * Whether this thread is delivering a request that has been checked. The link cannot tell: an
   * older decorator may have wrapped it in one that hides its session.
   */
  boolean isPassing() {
    return passing.get();
  }

  /** The log shows all data, also what no query returns. */
  private boolean showsLogTo(ClientCertificate caller, Role role) {
    return role.includes(Role.ADMIN)
        || caller.names().stream().anyMatch(user -> logReaders.contains(user.name()));
  }

  @Override
  public void close() {
    accounts.ifPresent(Accounts::close);
  }
}
