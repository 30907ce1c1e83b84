package io.synod.commands.hosts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.synod.api.model.NodeId;
import io.synod.commands.cli.CommandFailedException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The subcommands that change a host. */
final class HostChanges {
  private HostChanges() {}

  /** A change with the name of a host. */
  abstract static class OfHost extends ChangeCommand {
    @Parameters(paramLabel = "HOST", description = "the name of the host")
    String name;

    private final String kind;

    OfHost(String kind) {
      this.kind = kind;
    }

    @Override
    ObjectNode change() {
      HostConnection.checked(() -> NodeId.of(name));
      return object().put("kind", kind).put("host", name);
    }
  }

  @Command(name = "drain", sortOptions = false, mixinStandardHelpOptions = true,
      description = {"Moves all replicas away from a host, and waits until it is empty.",
        "It gets no new ones until 'hosts resume'. A host that is down can be drained, too.",
        "Exit code 1 if replicas remain."},
      footer = {"", "Example: synod hosts drain --server 127.0.0.1:8371 h2"})
  static final class Drain extends OfHost {
    @Mixin
    private Patience patience;

    Drain() {
      super("drain");
    }

    @Override
    void make(HostConnection host) {
      patience.check();
      long start = System.nanoTime();
      JsonNode plan = host.plan(change());
      host.change(change());
      int staying = plan.path("staying").size();
      boolean stuck = patience.waits()
          && patience.await(host, "draining " + name, () -> copies(host) - staying) > 0;
      int remaining = copies(host);
      ObjectNode result = object().put("host", name).put("remaining", remaining)
          .put("millis", millisSince(start));
      if (remaining == 0) {
        host.print(result, name + " is empty, and may be switched off");
      } else if (patience.waits()) {
        throw host.failure(result, name + " still has " + remaining + " replicas; "
            + (stuck ? patience.givenUp() : staying(plan)));
      } else {
        host.print(result, name + " is draining; 'synod hosts list' shows its replicas");
      }
    }

    private int copies(HostConnection host) {
      for (JsonNode each : host.get("/hosts").path("hosts")) {
        if (each.path("name").asText().equals(name) && each.path("draining").asBoolean()) {
          return each.path("copies").asInt();
        }
      }
      throw CommandFailedException.failed(name + " was resumed or removed meanwhile");
    }
  }

  @Command(name = "resume", sortOptions = false, mixinStandardHelpOptions = true,
      description = {"Lets a drained host have replicas again.",
        "The placement service moves them there in the background."},
      footer = {"", "Example: synod hosts resume --server 127.0.0.1:8371 h2"})
  static final class Resume extends OfHost {
    Resume() {
      super("resume");
    }

    @Override
    void make(HostConnection host) {
      host.change(change());
      host.print(object().put("host", name), name + " gets replicas again");
    }
  }

  @Command(name = "remove", sortOptions = false, mixinStandardHelpOptions = true,
      description = "Forgets a host that is drained and stopped.",
      footer = {"", "Example: synod hosts remove --server 127.0.0.1:8371 h2"})
  static final class Remove extends OfHost {
    Remove() {
      super("remove");
    }

    @Override
    void make(HostConnection host) {
      host.change(change());
      host.print(object().put("host", name),
          name + " is removed; to add it again, start it with an empty directory");
    }
  }
}
