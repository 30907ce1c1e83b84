package io.synod.testkit.simulator.run;

import io.synod.api.format.Feature;
import io.synod.api.format.LevelSettings;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Settings;
import io.synod.node.NodeCore;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The operator of a cluster that begins below the highest level, as after an upgrade. From a drawn
 * moment on, it asks any machine to finalize, until one confirms. No log may rise before that
 * moment, and all must rise afterwards.
 */
public final class Finalizing {
  private static final long LOOK = 100 * EventSimulator.MILLI;
  private static final long REPEAT = 5 * LOOK;

  private final Subject.Setup setup;
  private final EventSimulator simulator;
  private final SeededRandom random;
  private final int firstLevel;
  private final Supplier<Stream<NodeCore>> replicas;
  private final Machines machines;
  private boolean confirmed;

  /** The nodes or hosts. */
  public interface Machines {
    /** Asks the machine with that index, if it runs. */
    void finalizeAt(int index, Runnable onSuccess);
  }

  /** {@code replicas} are the members that run, of all logs. */
  public Finalizing(Subject.Setup setup, Settings settings, Supplier<Stream<NodeCore>> replicas,
      Machines machines) {
    this.setup = setup;
    this.simulator = setup.simulator();
    this.random = simulator.stream("finalizing");
    this.firstLevel = settings.get(LevelSettings.FIRST_LEVEL);
    this.replicas = replicas;
    this.machines = machines;
  }

  /** A level below the highest, at which hosts can run too. */
  public static int drawnLevel(SeededRandom random) {
    return Feature.HOSTS.level() + random.nextInt(Feature.HIGHEST_LEVEL - Feature.HOSTS.level());
  }

  /** These settings for a cluster that begins at that level, and waits for its operator. */
  public static Settings beginningAt(int level, Settings settings) {
    Settings first = settings.with(LevelSettings.FIRST_LEVEL, level);
    return level < LevelSettings.allowedLevel(settings)
        ? first.with(LevelSettings.FINALIZE, LevelSettings.MANUAL) : first;
  }

  public void begin() {
    if (firstLevel < Feature.HIGHEST_LEVEL) {
      watchUntil(random.nextLong((long) (setup.options().seconds() * EventSimulator.SECOND)));
    }
  }

  private void watchUntil(long moment) {
    anyLevel(level -> level > firstLevel).ifPresent(
        risen -> setup.findings().violated("LevelAwaitsOperator", "nobody has finalized", risen));
    long left = moment - simulator.now();
    if (left > 0) {
      simulator.after(Math.min(LOOK, left), () -> watchUntil(moment));
    } else {
      ask();
    }
  }

  private void ask() {
    if (!confirmed) {
      machines.finalizeAt(random.nextInt(setup.size()), () -> confirmed = true);
      simulator.after(REPEAT, this::ask);
    }
  }

  /** Waits until all logs have the highest level. */
  public Phase completion() {
    return Phase.when(firstLevel < Feature.HIGHEST_LEVEL, () -> {
      ProgramRun.awaitEnd(() -> confirmed ? anyLevel(level -> level < Feature.HIGHEST_LEVEL)
          : Optional.of("no machine has finalized the upgrade"), setup);
      setup.findings().used("finalizing");
    });
  }

  private Optional<String> anyLevel(IntPredicate wrong) {
    return replicas.get()
        .filter(core -> core.layers().configurations().learners().contains(idOf(core)))
        .filter(core -> wrong.test(core.replication().level())).findFirst()
        .map(core -> idOf(core) + " has level " + core.replication().level());
  }

  private static NodeId idOf(NodeCore core) {
    return core.layers().context().self();
  }
}
