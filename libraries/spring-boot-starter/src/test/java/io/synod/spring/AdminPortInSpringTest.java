package io.synod.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.support.GenericApplicationContext;

@Tag("slow")
class AdminPortInSpringTest {
  private static final Map<String, String> OWNERS =
      Map.of("n1", "synod:node:n1", "bob", "synod:read:bob");

  @TempDir
  private static Path keys;
  @TempDir
  private Path data;
  private String plainPort;

  /** Each owner gets a directory of PEM files, and all trust each other. */
  @BeforeAll
  static void issueCertificates() throws Exception {
    char[] password = SynodAutoConfigurationTest.PASSWORD.toCharArray();
    StringBuilder trusted = new StringBuilder();
    for (String owner : OWNERS.keySet()) {
      Path own = Files.createDirectory(keys.resolve(owner));
      KeyStore store = KeyStore.getInstance(SynodAutoConfigurationTest.store(
          own.resolve("store.p12"), owner, OWNERS.get(owner), 100).toFile(), password);
      String certificate = pem("CERTIFICATE", store.getCertificate(owner).getEncoded());
      Files.writeString(own.resolve("tls.crt"), certificate);
      Files.writeString(
          own.resolve("tls.key"), pem("PRIVATE KEY", store.getKey(owner, password).getEncoded()));
      trusted.append(certificate);
    }
    Files.writeString(keys.resolve("n1/ca.crt"), trusted);
    Files.createFile(keys.resolve("users"));
  }

  private static String pem(String kind, byte[] content) {
    return "-----BEGIN %1$s-----%n%2$s%n-----END %1$s-----%n"
        .formatted(kind, Base64.getMimeEncoder().encodeToString(content));
  }

  private static Map<String, Object> bundles() {
    Map<String, Object> all = new HashMap<>();
    for (String name : List.of("n1", "bob", "stranger")) {
      String bundle = "spring.ssl.bundle.pem." + name;
      all.put(bundle + ".truststore.certificate", "file:" + keys.resolve("n1/ca.crt"));
      if (OWNERS.containsKey(name)) {
        all.put(bundle + ".keystore.certificate", "file:" + keys.resolve(name + "/tls.crt"));
        all.put(bundle + ".keystore.private-key", "file:" + keys.resolve(name + "/tls.key"));
      }
    }
    return all;
  }

  private static int ask(ConfigurableApplicationContext application, String user, String method,
      String path) throws Exception {
    String address = application.getEnvironment().getProperty("synod.admin.listen");
    return HttpClient.newBuilder()
        .sslContext(application.getBean(SslBundles.class).getBundle(user).createSslContext())
        .build().send(HttpRequest.newBuilder(URI.create("https://" + address + path))
            .header("Content-Type", "application/json")
            .method(method, HttpRequest.BodyPublishers.noBody()).build(),
            HttpResponse.BodyHandlers.discarding()).statusCode();
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  private SpringApplicationBuilder withPlainPort(boolean isHost) throws IOException {
    plainPort = "127.0.0.1:" + freePort();
    return new SpringApplicationBuilder(
        isHost ? HostInSpringTest.WithMachines.class : SynodAutoConfigurationTest.Application.class)
        .web(WebApplicationType.NONE)
        .properties("spring.config.name=none", "synod.node=n1", "synod.members=n1@127.0.0.1:1",
            "synod.transport=local", "synod.data=" + data, "synod.admin.listen=" + plainPort);
  }

  private void awaitAnswer(String path, int status, String text) {
    HttpClient client = HttpClient.newHttpClient();
    HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + plainPort + path)).build();
    await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
      HttpResponse<String> answer = client.send(request, HttpResponse.BodyHandlers.ofString());
      assertThat(answer.body()).contains(text);
      assertThat(answer.statusCode()).isEqualTo(status);
    });
  }

  private static <T> ApplicationContextInitializer<GenericApplicationContext> bean(
      Class<T> type, Function<GenericApplicationContext, T> make) {
    return context -> context.registerBean(type, () -> make.apply(context));
  }

  @ParameterizedTest(name = "host: {0}")
  @ValueSource(booleans = {false, true})
  void theProcessIsNotReadyBeforeAllItsBeansExist(boolean isHost) throws Exception {
    withPlainPort(isHost).initializers(bean(SmartInitializingSingleton.class, context -> () -> {
      try (GenericApplicationContext child = new GenericApplicationContext(context)) {
        child.refresh();
      }
      awaitAnswer("/ready", 503, "the application is still starting");
    })).run().close();
  }

  @ParameterizedTest(name = "host: {0}")
  @ValueSource(booleans = {false, true})
  void theProcessIsReadyWhileARunnerWorks(boolean isHost) throws Exception {
    withPlainPort(isHost).initializers(bean(ApplicationRunner.class,
        context -> arguments -> awaitAnswer("/ready", 200, "true"))).run().close();
  }

  @Test
  void theProcessIsReadyWhileAListenerOfTheStartWorks() throws Exception {
    ApplicationListener<ApplicationEvent> working = event -> {
      if (event instanceof ContextRefreshedEvent) {
        awaitAnswer("/ready", 200, "true");
      }
    };
    withPlainPort(false).listeners(working).run().close();
  }

  @ParameterizedTest(name = "host: {0}")
  @ValueSource(booleans = {false, true})
  void theProcessIsNotReadyWhileItsApplicationRefusesTraffic(boolean isHost) throws Exception {
    try (ConfigurableApplicationContext application = withPlainPort(isHost).run()) {
      AvailabilityChangeEvent.publish(application, ReadinessState.REFUSING_TRAFFIC);
      awaitAnswer("/ready", 503, "REFUSING_TRAFFIC");
      awaitAnswer("/live", 200, "");

      AvailabilityChangeEvent.publish(application, ReadinessState.ACCEPTING_TRAFFIC);
      awaitAnswer("/ready", 200, "true");
    }
  }

  @Test
  void aBeanThatRefusesTrafficMakesReadinessWaitForTheRunners() throws Exception {
    try (ConfigurableApplicationContext application = withPlainPort(false)
        .initializers(bean(ApplicationRunner.class, context -> {
          AvailabilityChangeEvent.publish(context, ReadinessState.REFUSING_TRAFFIC);
          return arguments -> awaitAnswer("/ready", 503, "REFUSING_TRAFFIC");
        })).run()) {
      assertThat(application.isRunning()).isTrue();
      awaitAnswer("/ready", 200, "true");
    }
  }

  @Test
  void aBrokenApplicationIsAWarningAndFailsNoProbe() throws Exception {
    try (ConfigurableApplicationContext application = withPlainPort(false).run()) {
      AvailabilityChangeEvent.publish(application, LivenessState.BROKEN);

      awaitAnswer("/status", 200, "liveness state BROKEN");
      awaitAnswer("/live", 200, "");
      awaitAnswer("/ready", 200, "true");
    }
  }

  @ParameterizedTest(name = "host: {0}, bundle: {1}")
  @CsvSource({"false, false", "false, true", "true, true"})
  void thePortHasTheCertificateOfTheNodeAndChecksRoles(boolean isHost, boolean hasBundle)
      throws Exception {
    try (ConfigurableApplicationContext application = new SpringApplicationBuilder(
        isHost ? HostInSpringTest.WithMachines.class : SynodAutoConfigurationTest.Application.class)
        .web(WebApplicationType.NONE).properties(bundles())
        .properties("spring.config.name=none", "synod.node=n1", "synod.members=n1@127.0.0.1:1",
            "synod.transport=local", "synod.data=" + data, "synod.users=" + keys.resolve("users"),
            "synod.admin.listen=127.0.0.1:" + freePort(), "synod.admin.maxConnections=9",
            hasBundle ? "synod.ssl.bundle=n1" : "synod.keys=" + keys.resolve("n1")).run()) {
      assertThat(ask(application, "stranger", "GET", "/live")).isEqualTo(200);
      assertThat(ask(application, "stranger", "GET", "/metrics")).isEqualTo(401);
      assertThat(ask(application, "bob", "GET", "/metrics")).isEqualTo(200);
      assertThat(ask(application, "bob", "POST", "/unknown")).isEqualTo(403);
      assertThat(ask(application, "n1", "POST", "/unknown")).isEqualTo(404);
    }
  }
}
