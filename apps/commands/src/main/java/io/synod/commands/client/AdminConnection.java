package io.synod.commands.client;

import io.synod.commands.cli.CommandFailedException;
import java.nio.file.Path;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The options of all commands that talk to the admin port of a node. */
public final class AdminConnection {
  @Option(names = "--server", paramLabel = "H:P", scope = ScopeType.INHERIT,
      description = "the node's admin port (synod.admin.listen)")
  private String server;

  @Option(names = "--keys", paramLabel = "DIR", scope = ScopeType.INHERIT,
      description = "directory of your certificate, if the node has one (synod.keys)")
  private Path keys;

  /** The client for this port. Ends the command if the options are missing or wrong. */
  public AdminClient client() {
    if (server == null) {
      throw CommandFailedException.usage("--server is missing: give the admin port of a node, such"
          + " as 127.0.0.1:8371");
    }
    return keys == null ? AdminClient.of(server) : AdminClient.of(server, keys);
  }

  /** The address as it was given. */
  public String server() {
    return server;
  }
}
