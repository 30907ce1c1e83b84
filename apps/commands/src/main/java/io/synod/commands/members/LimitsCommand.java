package io.synod.commands.members;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.synod.api.plugin.Setting;
import io.synod.commands.cli.CommandFailedException;
import io.synod.commands.cli.ExitCodes;
import io.synod.commands.cli.JsonOption;
import io.synod.commands.cli.Sizes;
import io.synod.commands.cli.Table;
import io.synod.commands.client.AdminClient;
import io.synod.commands.client.AdminConnection;
import io.synod.commands.client.GroupOption;
import io.synod.commands.node.ConfigurationLoader;
import io.synod.commands.node.OptionValues;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.runtime.config.text.SettingText;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code synod limits}: shows or changes the limits that all replicas apply. */
@Command(name = "limits", sortOptions = false, mixinStandardHelpOptions = true,
    description = "Shows or changes the limits that all replicas apply.",
    footer = {"", "Example: synod limits --server 127.0.0.1:8371 set --max-data 4G"})
public final class LimitsCommand implements Callable<Integer> {
  @Spec
  private CommandSpec spec;

  @Mixin
  private AdminConnection admin;

  @Mixin
  private GroupOption group;

  @Mixin
  private JsonOption json;

  @Override
  public Integer call() {
    throw CommandFailedException.usage("limits needs a subcommand, show or set; see synod limits"
        + " --help");
  }

  @Command(name = "show", sortOptions = false, mixinStandardHelpOptions = true,
      description = "Shows the limits.",
      footer = {"", "Example: synod limits show --server 127.0.0.1:8371"})
  int show() {
    return print(admin.client().get(group.path("/limits"), AdminClient.SHOW));
  }

  @Command(name = "set", sortOptions = false, mixinStandardHelpOptions = true,
      description = "Changes the given limits, for all nodes at once.",
      footer = {"", "Example: synod limits set --server 127.0.0.1:8371 --max-data 4G"})
  int set(
      @Option(names = "--session-timeout", paramLabel = "TIME",
          description = "time after which an unused session is closed") String sessionTimeout,
      @Option(names = "--max-result", paramLabel = "BYTES",
          description = "largest result of a command") String maxResult,
      @Option(names = "--max-kept-results", paramLabel = "BYTES",
          description = "size of results kept until clients have them") String maxKeptResults,
      @Option(names = "--max-data", paramLabel = "BYTES",
          description = "size of data that the state machine may hold, if it enforces this limit")
          String maxData) {
    ObjectNode wanted = new ObjectMapper().createObjectNode();
    if (sessionTimeout != null) {
      wanted.put("sessionTimeoutMillis", OptionValues.parse("--session-timeout", sessionTimeout,
          text -> SettingText.parse(ReplicationSettings.SESSION_TIMEOUT, text)).toMillis());
    }
    put(wanted, "maxResult", ReplicationSettings.MAX_RESULT, maxResult);
    put(wanted, "maxKeptResults", ReplicationSettings.MAX_KEPT_RESULTS, maxKeptResults);
    put(wanted, "maxData", ReplicationSettings.MAX_DATA, maxData);
    if (wanted.isEmpty()) {
      throw CommandFailedException.usage("give a limit to change; see synod limits set --help");
    }
    byte[] body = wanted.toString().getBytes(StandardCharsets.UTF_8);
    return print(admin.client().post(group.path("/limits"), body, AdminClient.CHANGE));
  }

  private static void put(ObjectNode wanted, String field, Setting<Long> setting, String given) {
    if (given != null) {
      long bytes =
          OptionValues.parse(setting.key(), given, text -> SettingText.parse(setting, text));
      wanted.put(field, bytes);
    }
  }

  private int print(JsonNode limits) {
    if (json.isSet()) {
      spec.commandLine().getOut().println(limits);
    } else {
      new Table("limit", "value")
          .row("session-timeout", SettingText.show(
              Duration.ofMillis(limits.path("sessionTimeoutMillis").asLong())))
          .row("max-result", size(limits, "maxResult"))
          .row("max-kept-results", size(limits, "maxKeptResults"))
          .row("max-data", size(limits, "maxData")).print(spec.commandLine().getOut());
    }
    if (!limits.path("maxDataApplies").asBoolean(true)) {
      ConfigurationLoader.warn(List.of("max-data does not apply to this state machine, as to any"
          + " typed state: let its commands check a limit"), spec.commandLine().getErr());
    }
    return ExitCodes.DONE;
  }

  private static String size(JsonNode limits, String field) {
    return Sizes.text(limits.path(field).asLong());
  }
}
