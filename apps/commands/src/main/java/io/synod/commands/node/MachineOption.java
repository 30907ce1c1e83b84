package io.synod.commands.node;

import io.synod.api.host.GroupId;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.StateMachine;
import io.synod.commands.application.DefaultApplication;
import io.synod.commands.cli.CommandFailedException;
import io.synod.runtime.config.ConfigurationInputs;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.config.NodeConfig;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntSupplier;
import picocli.CommandLine.Option;

/** The state machine through which a command runs a store or a backup. */
public final class MachineOption {
  /** What to do about the data of an application. */
  public static final String ADVICE = "If this is the data of an application, give its jar with"
      + " --jar, and name its state machine with --machine";

  @Option(names = "--machine", paramLabel = "CLASS",
      description = "for an application: its StateMachine, a Supplier of it, or for hosts a"
          + " Function from the GroupId to it; as CLASS#METHOD, a method that returns one of these")
  private String name;

  @Option(names = "--jar", paramLabel = "FILE",
      description = "with --machine: the application's jar, also one of Spring Boot, or a directory"
          + " of jars or classes; may be repeated")
  private List<Path> jars = new ArrayList<>();

  private NamedMachine named;
  private CommandFailedException refusal;

  public boolean isGiven() {
    return name != null;
  }

  /** Runs a command while the application is loaded. Only then can it create state machines. */
  public int whileLoaded(IntSupplier command) {
    if (!isGiven() && !jars.isEmpty()) {
      throw CommandFailedException.usage("--jar needs --machine, which names the state machine");
    }
    try (ApplicationJars loader = new ApplicationJars(jars)) {
      named = new NamedMachine(name, loader);
      return command.getAsInt();
    }
  }

  /**
   * Reads the file of the node or host. The checks of the default application do not fit another
   * one, which may for example give its certificates to the builder.
   */
  public NodeConfig configuration(Path file, Map<String, String> overrides) {
    try {
      return isGiven() ? NodeConfig.resolve(
              ConfigurationLoader.catalog(), ConfigurationInputs.of(file, overrides))
          : ConfigurationLoader.resolve(file, overrides);
    } catch (InvalidConfigurationException e) {
      throw CommandFailedException.usage(e.getMessage(), e);
    }
  }

  /** A new state machine for a single node; by default that of the {@link DefaultApplication}. */
  public StateMachine create(Settings settings) {
    return isGiven() ? named.create(Optional.empty())
        : DefaultApplication.installed().machine(settings);
  }

  /** A new state machine for that group. Only if the option {@link #isGiven}. */
  public StateMachine createFor(GroupId group) {
    try {
      return named.create(Optional.of(group));
    } catch (CommandFailedException e) {
      refusal = e;
      throw e;
    }
  }

  /** Ends the command if {@link #createFor} has failed, which its caller takes for lost data. */
  public void requireAllCreated() {
    if (refusal != null) {
      throw refusal;
    }
  }

  /** Ends the command if the default machine has replayed the log of an application. */
  public void requireOwnLog(StateMachine machine, NodeConfig config) {
    DefaultApplication own = DefaultApplication.installed();
    if (!isGiven() && !own.recognizesLog(machine, config.settings())) {
      throw CommandFailedException.failed("nothing was written, because the store in "
          + config.data() + " does not hold the commands of a " + own.name() + ". " + ADVICE);
    }
  }
}
