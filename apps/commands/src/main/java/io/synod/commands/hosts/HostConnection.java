package io.synod.commands.hosts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.synod.commands.cli.CommandFailedException;
import io.synod.commands.cli.JsonLine;
import io.synod.commands.cli.JsonOption;
import io.synod.commands.cli.Progress;
import io.synod.commands.client.AdminClient;
import io.synod.commands.client.AdminConnection;
import java.io.PrintWriter;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The options, requests and output that all commands for hosts and groups share. Blocks. */
final class HostConnection {
  private static final Duration SHOW = Duration.ofSeconds(20);
  /** A host waits 30 s for the master, and a request may have to wait for its turn. */
  private static final Duration CHANGE = Duration.ofMinutes(2);

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Mixin
  private AdminConnection admin;

  @Mixin
  private JsonOption json;

  private AdminClient client;

  /** Has the connection for its subcommands. */
  interface Owner {
    HostConnection connection();
  }

  static HostConnection of(CommandSpec command) {
    return command.userObject() instanceof Owner owner ? owner.connection() : of(command.parent());
  }

  AdminClient client() {
    if (client == null) {
      client = admin.client();
    }
    return client;
  }

  /** A path with names and values of parameters; those that are null are left out. */
  static String request(String path, Object... parameters) {
    List<String> query = new ArrayList<>();
    for (int i = 0; i < parameters.length; i += 2) {
      if (parameters[i + 1] != null) {
        query.add(parameters[i] + "="
            + URLEncoder.encode(parameters[i + 1].toString(), StandardCharsets.UTF_8));
      }
    }
    return query.isEmpty() ? path : path + "?" + String.join("&", query);
  }

  JsonNode get(String path, Object... parameters) {
    return client().get(request(path, parameters), SHOW);
  }

  boolean printsJson() {
    return json.isSet();
  }

  JsonNode plan(ObjectNode change) {
    return client().post("/plan", change.toString().getBytes(StandardCharsets.UTF_8), CHANGE);
  }

  void change(ObjectNode change) {
    client().post("/change", change.toString().getBytes(StandardCharsets.UTF_8), CHANGE);
  }

  Progress progress() {
    return Progress.onTerminal(json.isSet());
  }

  /** Prints text for a person while the command works; nothing for a script. */
  Consumer<String> lines(Progress progress) {
    return progress.steps(out(), json.isSet());
  }

  PrintWriter out() {
    return spec.commandLine().getOut();
  }

  /** Prints the fields for a script, or else lets {@code text} write for a person. */
  void print(JsonNode fields, Runnable text) {
    if (json.isSet()) {
      JsonLine line = new JsonLine();
      fields.properties().forEach(field -> line.put(field.getKey(), field.getValue()));
      line.print(out());
    } else {
      text.run();
      out().flush();
    }
  }

  void print(JsonNode fields, String sentence) {
    print(fields, () -> out().println(sentence));
  }

  /** For a command that has done a part: a script gets these fields besides the error. */
  CommandFailedException failure(ObjectNode fields, String sentence) {
    print(fields.put("error", sentence), () -> {});
    return CommandFailedException.failed(sentence);
  }

  /** A wrong name or number is wrong usage, and needs no host. */
  static <T> T checked(Supplier<T> value) {
    try {
      return value.get();
    } catch (IllegalArgumentException e) {
      throw CommandFailedException.usage(e.getMessage(), e);
    }
  }

  static List<String> texts(JsonNode list) {
    List<String> texts = new ArrayList<>();
    list.forEach(each -> texts.add(each.asText()));
    return texts;
  }
}
