package io.synod.tools.torture.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.synod.tools.torture.cluster.Usage;
import io.synod.tools.workload.LoadMeter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The report is one file with all data, whatever the texts contain. */
class HtmlReportTest {
  @TempDir
  private Path directory;

  @Test
  void theFileHasAllDataAndNoOutsideResources() throws Exception {
    Timeline timeline = new Timeline(line -> { });
    timeline.second(new Timeline.Second(
        1, new LoadMeter.Interval(100, 2, 3, 1.5, 20, 30, 40), "n2", "n1 n2 n3",
        Map.of("n1", new Usage(200, 50, 90, 6))));
    timeline.fault(new Timeline.FaultPeriod("kill", "kill -9 n2", 1, 2, 3));
    timeline.say("a change");
    timeline.finding("n1 said </script><script>alert(1)</script>");
    Path file = directory.resolve("report.html");

    HtmlReport.write(
        file, List.of(new TortureResult("multi-paxos", "kill", timeline, Optional.empty())));

    String html = Files.readString(file);
    assertThat(html).doesNotContain("http:", "https:", "alert(1)</script>");
    String start = "<script type=\"application/json\" id=\"data\">";
    int from = html.indexOf(start) + start.length();
    JsonNode data = new ObjectMapper().readTree(
        html.substring(from, html.indexOf("</script>", from))).path(0);
    assertThat(data.path("name").asText()).isEqualTo("multi-paxos");
    assertThat(data.path("findings").get(0).asText()).contains("</script>");
    assertThat(data.path("seconds").get(0).path("load").path("done").asInt()).isEqualTo(100);
    assertThat(data.path("faults").get(0).path("details").asText()).isEqualTo("kill -9 n2");
    assertThat(data.path("events").get(0).path("text").asText()).isEqualTo("a change");
  }
}
