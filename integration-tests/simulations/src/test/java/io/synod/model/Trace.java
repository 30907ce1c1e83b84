package io.synod.model;

import io.synod.api.model.Member;
import io.synod.testkit.simulator.Simulation;
import io.synod.testkit.simulator.SimulationReport;
import io.synod.testkit.simulator.Variant;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** A simulated run as steps of the model. */
record Trace(Variant variant, SimulationReport report, List<TraceStep> steps,
    Function<Member, Store> stores) {

  static Trace of(Variant variant, Simulation simulation) {
    SurvivingSteps steps = new SurvivingSteps();
    AcceptorSteps acceptors = new AcceptorSteps(steps);
    SimulationReport report = simulation.observe(acceptors)
        .observe(new LeaderSteps(steps, variant.consensus().mode().orElseThrow())).run();
    return new Trace(variant, report, steps.list(), acceptors::storeOf);
  }

  /** At most that many steps, and a last one that checks the invariants. */
  Trace first(int count) {
    return new Trace(variant, report,
        Stream.concat(steps.stream().limit(count), Stream.of(TraceStep.of("End"))).toList(),
        stores);
  }

  /** That field of all steps of that kind. */
  <T> Stream<T> all(String kind, String field, Class<T> type) {
    return steps.stream().filter(step -> step.is(kind))
        .map(step -> type.cast(step.fields().get(field)));
  }
}
