package io.synod.integration.harness;

import io.synod.api.host.Host;
import io.synod.api.node.Node;
import io.synod.commands.node.ConfigurationLoader;
import io.synod.runtime.HostBuilder;
import io.synod.runtime.NodeBuilder;
import io.synod.runtime.Synod;
import io.synod.server.command.RunningServer;
import io.synod.typed.StateClient;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;

/** What runs on the machines of a cluster. */
public enum Program {
  /** {@code synod server}. */
  SERVER {
    @Override
    Running node(Path file, Map<String, String> overrides) throws Exception {
      return of(RunningServer.start(ConfigurationLoader.required(file, overrides)));
    }

    @Override
    Running host(Path file, Map<String, String> overrides) throws Exception {
      return of(RunningServer.startHost(file, overrides));
    }

    private Running of(RunningServer server) {
      return new Running(server.stopped(), server::close, Optional.empty());
    }
  },

  /** Embeds Synod with {@code synod-admin}, and has the state {@link Notes}. */
  APPLICATION {
    @Override
    Running node(Path file, Map<String, String> overrides) throws Exception {
      NodeBuilder builder = Synod.node().configuration(file);
      overrides.forEach(builder::set);
      Node node = builder.stateMachine(new Notes.Machines().get()).start();
      return new Running(node.stopped().toCompletableFuture(), node::close,
          Optional.of(StateClient.of(Notes.TYPES, node)));
    }

    @Override
    Running host(Path file, Map<String, String> overrides) throws Exception {
      HostBuilder builder = Synod.host().configuration(file);
      overrides.forEach(builder::set);
      Host host = builder.machines(group -> new Notes.Machines().get()).start();
      return new Running(host.stopped().toCompletableFuture(), host::close,
          Optional.of(StateClient.of(Notes.TYPES, host)));
    }
  };

  /** One process of the program. */
  public record Running(Future<Void> stopped, Runnable stop, Optional<StateClient<Notes>> notes) {
    void close() {
      notes.ifPresent(StateClient::close);
      stop.run();
    }
  }

  abstract Running node(Path file, Map<String, String> overrides) throws Exception;

  abstract Running host(Path file, Map<String, String> overrides) throws Exception;

  /** What a command needs to read the stores and backups of this program. */
  List<String> machineOption() {
    return this == SERVER ? List.of() : List.of("--machine", Notes.Machines.class.getName());
  }

  boolean knows(String key) {
    return this == SERVER || !(key.startsWith("synod.resp.") || key.startsWith("synod.kv."));
  }
}
