package io.synod.commands.node;

import io.synod.api.host.GroupId;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.StateMachine;
import io.synod.commands.application.DefaultApplication;
import io.synod.commands.cli.CommandFailedException;
import io.synod.runtime.config.NodeConfig;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/** The state machine through which a command runs a store or a backup. */
public final class MachineOption {
  /** What to do about the data of an application. */
  public static final String ADVICE = "If this is the data of an application, put its jars into"
      + " the directory 'plugins' or that of SYNOD_PLUGINS, and name its state machine with"
      + " --machine";

  @Option(names = "--machine", paramLabel = "CLASS",
      description = "for an application: a public class in a jar in plugins/ that is its"
          + " StateMachine, a Supplier of it, or for hosts a Function from the GroupId to it")
  private String name;

  public boolean isGiven() {
    return name != null;
  }

  /** A new state machine for a single node; by default that of the {@link DefaultApplication}. */
  public StateMachine create(Settings settings) {
    return isGiven() ? create(Optional.empty()) : DefaultApplication.installed().machine(settings);
  }

  @SuppressWarnings("unchecked") // another function fails with a ClassCastException
  private StateMachine create(Optional<GroupId> group) {
    Object made;
    try {
      made = Class.forName(name).getConstructor().newInstance();
      if (made instanceof Function<?, ?> && group.isPresent()) {
        made = ((Function<GroupId, ?>) made).apply(group.get());
      } else if (made instanceof Supplier<?> supplier && !(made instanceof StateMachine)) {
        made = supplier.get();
      }
    } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
      throw CommandFailedException.usage("--machine " + name + " cannot be created ("
          + Objects.requireNonNullElse(e.getCause(), e) + "). It needs a public constructor without"
          + " parameters, and its jars in the directory 'plugins' or that of SYNOD_PLUGINS", e);
    }
    if (made instanceof StateMachine machine) {
      return machine;
    }
    throw CommandFailedException.usage(
        "--machine " + name + " is no StateMachine, and supplies none");
  }

  /** A new state machine for that group. Only if the option {@link #isGiven}. */
  public StateMachine createFor(GroupId group) {
    return create(Optional.of(group));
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
