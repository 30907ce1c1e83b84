package io.synod.storage.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.synod.api.passive.ConditionalStore;
import io.synod.api.plugin.Settings;
import io.synod.api.storage.StorageException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Answers that a real API server gives only under load, or that a proxy gives in its place. */
class KubernetesAnswersTest {
  private static final String BUSY = "Too many requests, please try again later.\n";
  private static final Answer CREATED =
      new Answer(201, "", "{\"metadata\": {\"resourceVersion\": \"7\"}}");

  private final Queue<Answer> answers = new ConcurrentLinkedQueue<>();
  private final KubernetesPlugin plugin = new KubernetesPlugin(Map.of());
  @TempDir
  private Path directory;
  private HttpServer server;

  private record Answer(int status, String retryAfter, String body) {}

  @BeforeEach
  void start() throws Exception {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", request -> {
      Answer answer = answers.remove();
      byte[] body = answer.body().getBytes(StandardCharsets.UTF_8);
      if (!answer.retryAfter().isEmpty()) {
        request.getResponseHeaders().add("Retry-After", answer.retryAfter());
      }
      request.sendResponseHeaders(answer.status(), body.length);
      request.getResponseBody().write(body);
      request.close();
    });
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  private ConditionalStore connect(String token) throws Exception {
    return plugin.connect(URI.create("kubernetes://default/orders"), Settings.DEFAULTS
        .with(KubernetesPlugin.SERVER, "http://127.0.0.1:" + server.getAddress().getPort())
        .with(KubernetesPlugin.TOKEN, Files.writeString(directory.resolve("t"), token).toString())
        .with(KubernetesPlugin.CA, Files.writeString(directory.resolve("ca"), "").toString())
        .with(KubernetesPlugin.TIMEOUT, Duration.ofMinutes(1)));
  }

  @Test
  void aRequestIsRepeatedWhenTheServerAsksForThat() throws Exception {
    answers.addAll(List.of(new Answer(429, "0", BUSY), new Answer(503, "0", BUSY), CREATED));
    assertThat(connect("token").create("value", new byte[1])).contains("7");
  }

  @Test
  void duringALongPauseEvenANewConnectionSendsNothing() throws Exception {
    answers.addAll(List.of(new Answer(429, "200", BUSY), CREATED));
    for (int i = 0; i < 2; i++) {
      assertThatThrownBy(() -> connect("token").create("value", new byte[1]))
          .isInstanceOf(StorageException.class).hasMessageContaining("too busy");
    }
    assertThat(answers).containsExactly(CREATED);
  }

  @Test
  void answersOfOtherProgramsAreErrorsThatSayWhatCame() throws Exception {
    answers.addAll(List.of(new Answer(502, "", "<b>Bad\nGateway</b>"), new Answer(200, "", "{}")));
    ConditionalStore store = connect("token");
    assertThatThrownBy(() -> store.read("value")).isInstanceOf(StorageException.class)
        .hasMessageContainingAll("Bad Gateway", "502");
    assertThatThrownBy(() -> store.read("value")).isInstanceOf(StorageException.class)
        .hasMessageContaining("not a ConfigMap");
  }

  @Test
  void aFileWithMoreThanATokenIsAnErrorThatDoesNotRepeatIt() {
    assertThatThrownBy(() -> connect("secret\nmore").read("value"))
        .isInstanceOf(StorageException.class).hasMessageNotContaining("secret");
  }

  @Test
  void theEnvironmentOfAPodNamesTheServerUnlessTheConfigurationDoes() {
    KubernetesPlugin pod = new KubernetesPlugin(
        Map.of("KUBERNETES_SERVICE_HOST", "::1", "KUBERNETES_SERVICE_PORT", "6443"));
    assertThat(pod.server(Settings.DEFAULTS)).isEqualTo("https://[::1]:6443");
    assertThat(pod.server(Settings.DEFAULTS.with(KubernetesPlugin.SERVER, "https://api.example")))
        .isEqualTo("https://api.example");
  }
}
