package io.synod.tools.play;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The playground with a variant file, without a browser. */
@Tag("slow")
class OwnVariantPlayTest {
  private final HttpClient client = HttpClient.newHttpClient();
  @TempDir
  private Path directory;

  private HttpResponse<String> get(URI address) throws Exception {
    return client.send(HttpRequest.newBuilder(address).build(), BodyHandlers.ofString());
  }

  @Test
  @Timeout(120)
  void theClusterElectsALeaderAndItsStepsCanBeShown() throws Exception {
    List<String> keys =
        List.of("synod.quorum = flexible:read=3,write=2", "synod.election.timeout-max = 900ms");
    Path file = Files.write(directory.resolve("a+b.properties"), keys);
    Path other = Files.write(directory.resolve("other.properties"), keys);
    try (Playground playground = new Playground(4, directory)) {
      URI page = URI.create("http://127.0.0.1:" + playground.start(file.toString(), 0) + "/");
      JsonNode state;
      try (Stream<String> events = client.send(
          HttpRequest.newBuilder(page.resolve("/events")).build(), BodyHandlers.ofLines()).body()) {
        state = new ObjectMapper().readTree(events.filter(line -> line.contains("\"leads\":true"))
            .findFirst().orElseThrow().substring("data:".length()));
      }

      HttpResponse<String> steps = get(page.resolve(state.get("steps").asText()));
      assertThat(steps.statusCode()).as(steps.body()).isEqualTo(200);
      assertThat(steps.body()).contains("n4");
      assertThat(get(page.resolve("/steps?variant=" + other)).body()).contains("but no path");
    }
  }
}
