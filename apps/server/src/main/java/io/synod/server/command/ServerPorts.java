package io.synod.server.command;

import io.synod.api.plugin.Setting;
import io.synod.api.transport.PeerAddress;
import io.synod.commands.cli.CommandFailedException;
import io.synod.commands.cli.IoErrors;
import io.synod.runtime.config.NodeConfig;
import java.io.IOException;

/** Opens the ports of a server, and names them. */
final class ServerPorts {
  /** Listens at an address, and returns the port. */
  interface Port {
    int start(PeerAddress address) throws IOException;
  }

  private final NodeConfig config;
  private final StringBuilder ready = new StringBuilder("ready");

  ServerPorts(NodeConfig config) {
    this.config = config;
    ready.append(" node=").append(config.node()).append(" replication=").append(config.listen());
  }

  /** Does nothing if the setting is empty. Ends the command if the port cannot be opened. */
  void listen(Setting<String> setting, String name, Port port) {
    String text = config.get(setting);
    if (text.isEmpty()) {
      return;
    }
    try {
      PeerAddress address = PeerAddress.parse(text);
      int bound = port.start(address);
      ready.append(' ').append(name).append('=').append(address.host()).append(':').append(bound);
    } catch (IllegalArgumentException e) {
      throw CommandFailedException.usage(setting.key() + ": " + e.getMessage(), e);
    } catch (IOException e) {
      throw CommandFailedException.failed("cannot listen on " + setting.key() + " = " + text + ": "
          + IoErrors.reason(e) + "; choose another port, or stop the process that uses it", e);
    }
  }

  String readyLine() {
    return ready.toString();
  }
}
