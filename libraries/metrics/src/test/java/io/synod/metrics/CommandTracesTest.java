package io.synod.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.context.Scope;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import io.synod.api.node.NodeObserver.CommandTimes;
import java.util.List;
import org.junit.jupiter.api.Test;

class CommandTracesTest {
  private static final CommandTimes TIMES = new CommandTimes(1_000, 2_000, 0, 4_000, 5_000);

  @Test
  void aCommandIsASpanWithOneChildForEachStage() {
    InMemorySpanExporter exported = InMemorySpanExporter.create();
    try (OpenTelemetrySdk sdk = OpenTelemetrySdk.builder().setTracerProvider(
        SdkTracerProvider.builder().addSpanProcessor(SimpleSpanProcessor.create(exported)).build())
        .build()) {
      CommandTraces traces = new CommandTraces(sdk);
      Span request = sdk.getTracer("application").spanBuilder("request").startSpan();
      try (Scope scope = request.makeCurrent()) {
        assertThat(scope).isNotNull();
        traces.submitted();
      }
      traces.command(TIMES);

      List<SpanData> spans = exported.getFinishedSpanItems();
      SpanData command = spans.get(spans.size() - 1);
      assertThat(command.getName()).isEqualTo("synod.command");
      assertThat(command.getParentSpanId()).isEqualTo(request.getSpanContext().getSpanId());
      assertThat(command.getEndEpochNanos() - command.getStartEpochNanos()).isEqualTo(12_000);
      assertThat(spans.subList(0, 5)).extracting(SpanData::getName).containsExactly(
          "synod.command.queue", "synod.command.batch", "synod.command.disk",
          "synod.command.network", "synod.command.apply");
      assertThat(spans.subList(0, 5)).extracting(SpanData::getParentSpanId)
          .containsOnly(command.getSpanId());
      assertThat(spans.get(0).getStartEpochNanos()).isEqualTo(command.getStartEpochNanos());
      assertThat(spans.get(4).getEndEpochNanos()).isEqualTo(command.getEndEpochNanos());
    }
  }

  @Test
  void withoutAnSdkTracesHaveNoEffect() {
    CommandTraces traces = new CommandTraces(OpenTelemetry.noop());
    traces.submitted();
    traces.command(TIMES);
  }
}
