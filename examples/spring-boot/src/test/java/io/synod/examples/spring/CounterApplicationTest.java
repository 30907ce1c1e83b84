package io.synod.examples.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

@Tag("slow")
class CounterApplicationTest {
  private final HttpClient http = HttpClient.newHttpClient();
  @TempDir
  private Path directory;

  @Test
  void theApplicationCountsAndReportsItsNode() throws Exception {
    try (ConfigurableApplicationContext application = SpringApplication.run(
        CounterApplication.class, "--server.port=0", "--synod.members=n1@127.0.0.1:1",
        "--synod.transport=local", "--synod.data=" + directory)) {
      String base = address(application);

      assertThat(body(count(application))).isEqualTo("1\n");
      assertThat(body(count(application))).isEqualTo("2\n");
      assertThat(body(get(base + "/actuator/health"))).contains("\"leader\":\"n1\"");
      // A gauge may be a second old.
      await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> assertThat(
          body(get(base + "/actuator/metrics/synod.leading"))).contains("\"value\":1.0"));
    }
  }

  @Test
  void theCommandsOfTheDocumentationStartThreeNodes() throws Exception {
    List<ConfigurableApplicationContext> nodes = new ArrayList<>();
    try {
      for (String command : Files.readAllLines(Path.of("../../docs/spring.md"))) {
        if (command.startsWith("java -jar ")) {
          nodes.add(start(command.replaceAll("--server.port=[0-9]+", "--server.port=0")));
        }
      }
      assertThat(nodes).hasSize(3);
      assertThat(body(count(nodes.get(0)))).isEqualTo("1\n");
      assertThat(body(count(nodes.get(2)))).isEqualTo("2\n");
    } finally {
      nodes.forEach(ConfigurableApplicationContext::close);
    }
  }

  private ConfigurableApplicationContext start(String command) {
    List<String> options = new ArrayList<>(
        Stream.of(command.split(" ")).filter(word -> word.startsWith("--")).toList());
    options.addAll(List.of(
        "--synod.transport=local", "--synod.data=" + directory + "/${synod.node}"));
    return SpringApplication.run(CounterApplication.class, options.toArray(String[]::new));
  }

  private static String address(ConfigurableApplicationContext application) {
    return "http://127.0.0.1:" + application.getEnvironment().getProperty("local.server.port");
  }

  private static HttpRequest count(ConfigurableApplicationContext application) {
    return HttpRequest.newBuilder(URI.create(address(application) + "/count"))
        .POST(HttpRequest.BodyPublishers.noBody()).build();
  }

  private static HttpRequest get(String address) {
    return HttpRequest.newBuilder(URI.create(address)).build();
  }

  private String body(HttpRequest request) throws Exception {
    return http.send(request, HttpResponse.BodyHandlers.ofString()).body();
  }
}
