package io.synod.metrics;

import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import io.synod.api.node.NodeObserver;
import java.util.concurrent.TimeUnit;

/**
 * Creates traces of sampled commands with OpenTelemetry: a span for the command, and in it one span
 * for each stage. Its parent is the span that was current where the command was submitted. Pass it
 * to {@code NodeBuilder.observer}. The application adds {@code opentelemetry-api} and an SDK.
 * Thread-safe.
 */
public final class CommandTraces implements NodeObserver {
  private static final String NAME = "synod.command";

  private final Tracer tracer;
  private volatile Context parent = Context.root();

  /** Sends the spans to this SDK, for example {@code GlobalOpenTelemetry.get()}. */
  public CommandTraces(OpenTelemetry telemetry) {
    this.tracer = telemetry.getTracer("io.synod");
  }

  @Override
  public void submitted() {
    parent = Context.current();
  }

  @Override
  public void command(CommandTimes times) {
    long end = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());
    long begin = end - times.queueNanos() - times.batchNanos() - times.diskNanos()
        - times.networkNanos() - times.applyNanos();
    Span command = tracer.spanBuilder(NAME).setParent(parent)
        .setStartTimestamp(begin, TimeUnit.NANOSECONDS).startSpan();
    if (command.getSpanContext().isSampled()) {
      Context inside = Context.root().with(command);
      long at = stage("queue", inside, begin, times.queueNanos());
      at = stage("batch", inside, at, times.batchNanos());
      at = stage("disk", inside, at, times.diskNanos());
      at = stage("network", inside, at, times.networkNanos());
      stage("apply", inside, at, times.applyNanos());
    }
    command.end(end, TimeUnit.NANOSECONDS);
  }

  /** Adds a stage and returns its end. */
  private long stage(String name, Context inside, long begin, long nanos) {
    tracer.spanBuilder(NAME + "." + name).setParent(inside)
        .setStartTimestamp(begin, TimeUnit.NANOSECONDS).startSpan()
        .end(begin + nanos, TimeUnit.NANOSECONDS);
    return begin + nanos;
  }
}
