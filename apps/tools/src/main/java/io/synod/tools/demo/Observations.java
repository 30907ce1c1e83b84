package io.synod.tools.demo;

import io.synod.testkit.linearizability.Operation;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The history of the clients between two times. All times are from {@link System#nanoTime}. */
record Observations(List<Operation> history, long began, long ended) {
  private Stream<Operation> answered() {
    return history.stream().filter(operation -> !operation.open());
  }

  long reads() {
    return answered().filter(operation -> operation.kind() == Operation.Kind.READ).count();
  }

  /** The acknowledged changes. */
  long changes() {
    return answered().count() - reads();
  }

  double seconds() {
    return (ended - began) / 1e9;
  }

  /** When the first change that began after this time was acknowledged. */
  OptionalLong firstChangeAfter(long time) {
    return answered()
        .filter(operation -> operation.kind() != Operation.Kind.READ && operation.invoked() > time)
        .mapToLong(Operation::returned).min();
  }

  /** The longest time without any answer that overlaps this period. */
  long worstStallMillis(long from, long until) {
    long[] answers = LongStream.concat(
        answered().mapToLong(Operation::returned), LongStream.of(began, ended)).sorted().toArray();
    return TimeUnit.NANOSECONDS.toMillis(IntStream.range(1, answers.length)
        .filter(i -> answers[i] >= from && answers[i - 1] <= until)
        .mapToLong(i -> answers[i] - answers[i - 1]).max().orElse(0));
  }
}
