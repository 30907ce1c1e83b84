package io.synod.testkit.simulator.node;

import io.synod.api.message.ClientMessage;
import io.synod.api.transport.ClientReceiver;
import io.synod.api.transport.ClientReceiver.ClientLink;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Where one start of a node or a host accepts clients. */
public final class ClientPort {
  private final ClientReceiver receiver;
  private final Set<ClientLink> links = new LinkedHashSet<>();

  public ClientPort(ClientReceiver receiver) {
    this.receiver = receiver;
  }

  public void accept(ClientLink link) {
    links.add(link);
  }

  /** As on a thread of the transport: the loop may be busy. */
  public void arrived(ClientLink link, ClientMessage message) {
    if (links.contains(link)) {
      receiver.onClientMessage(link, message);
    }
  }

  public void closed(ClientLink link) {
    if (links.remove(link)) {
      receiver.onClientClosed(link);
    }
  }

  /** The process has ended. */
  public void end() {
    List<ClientLink> open = List.copyOf(links);
    links.clear();
    open.forEach(ClientLink::close);
  }
}
