package io.synod.tools.compare;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.synod.server.Main;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("benchmarks")
class CompareCommandTest {
  @TempDir
  private Path directory;

  @Tag("slow")
  @Test
  void aVariantOfAFileIsMeasuredWithFailuresAndDrawn() throws Exception {
    StringWriter out = new StringWriter();
    Path plot = directory.resolve("variants.png");
    Path file = Files.writeString(directory.resolve("own.properties"), "synod.variant = cheap");
    assertThat(Main.commandLine().setOut(new PrintWriter(out, true)).execute(
        "compare", "--variant", "" + file, "--seconds", "0.1", "--json", "--plot", "" + plot))
        .isZero();
    JsonNode result = new ObjectMapper().readTree(out.toString()).at("/variants/0");
    assertThat(result.get("variant").asText()).contains("own");
    assertThat(result.get("tolerates").asInt()).isOne();
    assertThat(result.get("throughput").asInt()).isPositive();
    assertThat(result.get("p50Micros").asInt()).isPositive();
    assertThat(result.get("leaderPauseMillis").asInt()).isPositive();
    assertThat(ImageIO.read(plot.toFile()).getWidth()).isEqualTo(1600);
  }
}
