package io.synod.commands.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.synod.api.model.NodeId;
import io.synod.commands.cli.CommandFailedException;
import io.synod.commands.cli.ExitCodes;
import io.synod.commands.cli.JsonLine;
import io.synod.commands.cli.Progress;
import io.synod.commands.cli.Table;
import java.io.PrintWriter;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/** Asks whether a member or host may be stopped, and waits for that. Blocks. */
public final class StopQuestion {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final long BETWEEN_LOOKS_MILLIS = 250;
  private static final int SHOWN_GROUPS = 20;

  @Option(names = "--wait", paramLabel = "S", defaultValue = "0",
      description = "waits up to so many seconds until it may")
  private int seconds;

  /** Prints the answer, and ends the command unless that is yes. */
  public int ask(String name, Supplier<AdminClient> port, boolean json, PrintWriter out) {
    return ask(name, "", port, json, out);
  }

  /** The same with further parameters of the route, each of which begins with {@code &}. */
  public int ask(
      String name, String parameters, Supplier<AdminClient> port, boolean json, PrintWriter out) {
    if (seconds < 0) {
      throw CommandFailedException.usage("--wait: expected a number from 0, not " + seconds);
    }
    JsonNode answer = await(request(name) + parameters, port.get(), json);
    if (json) {
      JsonLine line = new JsonLine();
      answer.properties().forEach(field -> line.put(field.getKey(), field.getValue()));
      line.print(out);
    } else if (isYes(answer)) {
      out.println(name + " may be stopped now");
    } else if (answer.has("groups")) {
      Table table = new Table("group", "why it needs " + name);
      answer.path("groups").valueStream().limit(SHOWN_GROUPS)
          .forEach(group -> table.row(group.path("name").asText(), group.path("reason").asText()));
      table.print(out);
    }
    out.flush();
    if (!isYes(answer)) {
      throw CommandFailedException.failed(answer.path("error").asText());
    }
    return ExitCodes.DONE;
  }

  /** Hosts of earlier releases know only this parameter; nodes take it, too. */
  private static String request(String name) {
    try {
      return "/may-stop?host=" + URLEncoder.encode(NodeId.of(name).name(), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException e) {
      throw CommandFailedException.usage(e.getMessage(), e);
    }
  }

  private static boolean isYes(JsonNode answer) {
    return answer.path("mayStop").asBoolean();
  }

  private JsonNode await(String request, AdminClient client, boolean json) {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    JsonNode answer = client.ask(request, TIMEOUT);
    try (Progress progress = Progress.onTerminal(json)) {
      while (!isYes(answer) && System.nanoTime() - end < 0) {
        progress.show(answer.path("error").asText());
        CompletableFuture.runAsync(() -> {},
            CompletableFuture.delayedExecutor(BETWEEN_LOOKS_MILLIS, TimeUnit.MILLISECONDS)).join();
        answer = client.ask(request, TIMEOUT);
      }
    }
    return answer;
  }
}
