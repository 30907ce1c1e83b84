package io.synod.tools.play;

import io.synod.commands.cli.CommandFailedException;
import io.synod.commands.cli.ExitCodes;
import io.synod.commands.cli.IoErrors;
import io.synod.commands.cli.Tool;
import io.synod.commands.node.ConfigurationLoader;
import io.synod.commands.node.OptionValues;
import io.synod.runtime.config.Variant;
import io.synod.tools.cluster.Directories;
import io.synod.tools.cluster.NodeLogs;
import java.awt.Desktop;
import java.awt.GraphicsEnvironment;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code synod play}. Blocks until the process is stopped. */
@Command(name = "play", mixinStandardHelpOptions = true, sortOptions = false,
    description = {
      "Starts a small cluster, and shows it in the browser.",
      "There you can start clients, crash the leader, interrupt connections, slow down a disk,",
      "replace a member and choose another variant. The page explains what happens. Only this",
      "machine can open it. Stop the command with Ctrl-C.",
      ""},
    footer = {"", "Example: synod play --nodes 5"})
public final class PlayCommand implements Tool {
  @Option(names = "--variant", paramLabel = "NAME", defaultValue = "multi-paxos",
      description = OptionValues.VARIANT_HELP + " (default: ${DEFAULT-VALUE})")
  private String variant;

  @Option(names = "--nodes", paramLabel = "N", defaultValue = "3",
      description = "number of nodes, 3 to 7 (default: ${DEFAULT-VALUE})")
  private int nodes;

  @Option(names = "--port", paramLabel = "PORT", defaultValue = "0",
      description = "port of the page (default: a free one)")
  private int port;

  @Spec
  private CommandSpec spec;

  @Override
  public Integer call() throws IOException, InterruptedException {
    Variant chosen = OptionValues.variant(variant);
    if (chosen.keepsRegisters()) {
      throw CommandFailedException.usage("--variant " + variant + ": expected one of the variants"
          + " with a leader and a log");
    }
    if (nodes < 3 || nodes > 7) {
      throw CommandFailedException.usage("--nodes " + nodes + ": expected a number from 3 to 7");
    }
    ConfigurationLoader.checked(chosen, nodes, Map.of(), spec.commandLine().getErr());
    NodeLogs.errorsOnly();
    Path directory = Directories.temporary("synod-play-");
    Playground playground = new Playground(nodes, directory);
    CountDownLatch ended = new CountDownLatch(1);
    Runtime.getRuntime().addShutdownHook(new Thread(() -> {
      playground.close();
      discard(directory);
      ended.countDown();
    }, "play-end"));
    URI page = URI.create("http://127.0.0.1:" + start(playground, chosen.name()) + "/");
    PrintWriter out = spec.commandLine().getOut();
    out.println("open " + page + " in a browser; Ctrl-C ends the cluster");
    out.flush();
    if (!GraphicsEnvironment.isHeadless() && Desktop.isDesktopSupported()
        && Desktop.getDesktop().isSupported(Desktop.Action.BROWSE)) {
      Desktop.getDesktop().browse(page);
    }
    ended.await();
    return ExitCodes.DONE;
  }

  private int start(Playground playground, String name) throws InterruptedException {
    try {
      return playground.start(name, port);
    } catch (IOException e) {
      throw CommandFailedException.failed("--port " + port + ": " + IoErrors.reason(e), e);
    } catch (IllegalArgumentException e) {
      throw CommandFailedException.usage("--port " + port + ": " + IoErrors.reason(e), e);
    }
  }

  private static void discard(Path directory) {
    try {
      Directories.delete(directory);
    } catch (IOException e) {
      // The system deletes its temporary files some day.
    }
  }
}
