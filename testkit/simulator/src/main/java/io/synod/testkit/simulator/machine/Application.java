package io.synod.testkit.simulator.machine;

import io.synod.api.replication.StateMachine;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * The state machine that the nodes of a run replicate, and the requests of its clients.
 *
 * @param machine creates instances: one for each run of a node, and more for comparison
 * @param model creates the model that executes the log in order; its answers must be the same
 * @param commands draws a command
 * @param queries draws a query, or null if the machine is never queried
 * @param state the state of an instance as bytes, which are equal for equal states
 * @param history converts requests to operations on keys, or null if that is not possible
 * @param hasNotes whether the machine is also asked for its notes, its origin and what it admits
 * @param sampling multiplies the distance between two comparisons of the state
 */
public record Application(
    Supplier<? extends StateMachine> machine, Supplier<? extends StateMachine> model,
    Function<RandomGenerator, byte[]> commands, Function<RandomGenerator, byte[]> queries,
    Function<StateMachine, byte[]> state, HistoryFormat history, boolean hasNotes, int sampling) {

  public Application(
      Supplier<? extends StateMachine> machine, Supplier<? extends StateMachine> model,
      Function<RandomGenerator, byte[]> commands, Function<RandomGenerator, byte[]> queries,
      Function<StateMachine, byte[]> state, HistoryFormat history) {
    this(machine, model, commands, queries, state, history, false, 1);
  }
}
