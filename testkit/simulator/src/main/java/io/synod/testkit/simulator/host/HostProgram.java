package io.synod.testkit.simulator.host;

import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;
import io.synod.testkit.simulator.world.EventSimulator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** A program that uses several groups of a run. No group that has served is deleted meanwhile. */
public interface HostProgram {
  /** Called before the first event. */
  void start(Groups groups);

  /** All faults have ended: it begins no new work. */
  void finish();

  /** What it still waits for after {@link #finish}. Once this is empty, it must fall silent. */
  Optional<String> waiting();

  /** Each request goes to any replica. Its answer is an event of its own, or never comes. */
  interface Groups {
    EventSimulator simulator();

    /** Of the groups that the master has now. */
    List<String> names();

    void submit(String group, byte[] command, Consumer<Outcome> then);

    void read(String group, ReadMode mode, byte[] query, Consumer<ReadOutcome> then);

    /** Ends the run with two facts that contradict each other. */
    void violated(String property, String one, String other);
  }
}
