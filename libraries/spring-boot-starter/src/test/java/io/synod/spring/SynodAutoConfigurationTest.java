package io.synod.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.MeterRegistry;
import io.synod.api.node.Node;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.SnapshotContent;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.event.EventListener;

@Tag("slow")
class SynodAutoConfigurationTest {
  static final String PASSWORD = "secret";

  @TempDir
  private Path directory;

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Application {
    @Bean
    StateMachine machine() {
      return new Echo();
    }
  }

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class WithoutStateMachine {}

  /** Its node fails before the start has ended. */
  @Configuration(proxyBeanMethods = false)
  static class FailsEarly extends Application {
    private final List<LivenessState> seen = new CopyOnWriteArrayList<>();

    @Bean
    @Lazy(false)
    String failure(Node node) {
      node.submit(new byte[0]);
      assertThat(node.stopped().toCompletableFuture()).failsWithin(Duration.ofMinutes(1));
      return "failed";
    }

    @EventListener
    void changed(AvailabilityChangeEvent<LivenessState> event) {
      seen.add(event.getState());
    }
  }

  /** Answers with the command; fails if it is empty. */
  static final class Echo implements StateMachine {
    @Override
    public byte[] apply(Context context, ByteBuffer command) {
      byte[] bytes = new byte[command.remaining()];
      command.get(bytes);
      if (bytes.length == 0) {
        throw new IllegalStateException("nothing to repeat");
      }
      return bytes;
    }

    @Override
    public byte[] query(ByteBuffer query) {
      return new byte[0];
    }

    @Override
    public SnapshotContent snapshot() {
      return out -> {};
    }

    @Override
    public void restore(InputStream snapshot) {}
  }

  /** Reads no {@code application.yaml}: one on the class path would win over these defaults. */
  private ConfigurableApplicationContext start(Class<?> application, String... properties) {
    return new SpringApplicationBuilder(application).web(WebApplicationType.NONE)
        .properties("spring.config.name=none", "synod.node=n1", "synod.members[0]=n1@127.0.0.1:1",
            "synod.transport=local")
        .properties(properties).run("--synod.data=" + directory);
  }

  private static Outcome submit(Node node, byte... command) throws Exception {
    return node.submit(command).toCompletableFuture().get(1, TimeUnit.MINUTES);
  }

  @Test
  void anApplicationWithAStateMachineHasANodeWithHealthAndMetrics() throws Exception {
    Node node;
    try (ConfigurableApplicationContext application = start(Application.class)) {
      node = application.getBean(Node.class);
      assertThat(submit(node, (byte) 7)).isInstanceOf(Outcome.Applied.class);

      Health health = application.getBean("synodHealthIndicator", HealthIndicator.class).health();
      assertThat(readiness(application)).isEqualTo(ReadinessState.ACCEPTING_TRAFFIC);
      AvailabilityChangeEvent.publish(application, ReadinessState.REFUSING_TRAFFIC);
      assertThat(readiness(application)).as("its own").isEqualTo(ReadinessState.REFUSING_TRAFFIC);
      assertThat(health.getStatus()).isEqualTo(Status.UP);
      assertThat(health.getDetails()).containsEntry("node", "n1").containsEntry("leader", "n1");
      MeterRegistry metrics = application.getBean(MeterRegistry.class);
      // Gauges keep the state of the node for a moment.
      await().atMost(Duration.ofMinutes(1)).ignoreExceptions().untilAsserted(() -> {
        assertThat(metrics.get("synod.leading").gauge().value()).isEqualTo(1);
        assertThat(metrics.get("synod.log.applied").gauge().value()).isPositive();
        assertThat(metrics.get("synod.leader.changes").tag("reason", "first").counter().count())
            .isPositive();
      });
    }
    assertThat(node.stopped().toCompletableFuture()).succeedsWithin(Duration.ofMinutes(1));
  }

  private static ReadinessState readiness(ConfigurableApplicationContext application) {
    return application.getBean(ApplicationAvailability.class).getReadinessState();
  }

  @Test
  void anApplicationIsNotReadyWhileItsNodeHasAProblem() {
    try (ConfigurableApplicationContext application =
        start(Application.class, "synod.members[1]=n2@127.0.0.1:2")) {
      assertThat(readiness(application)).isEqualTo(ReadinessState.REFUSING_TRAFFIC);
    }
  }

  @Test
  void aFailedNodeMakesItsApplicationUnhealthy() throws Exception {
    try (ConfigurableApplicationContext application = start(Application.class)) {
      Node node = application.getBean(Node.class);
      node.submit(new byte[0]);
      assertThat(node.stopped().toCompletableFuture()).failsWithin(Duration.ofMinutes(1));

      assertThat(application.getBean("synodHealthIndicator", HealthIndicator.class).health()
          .getStatus()).isEqualTo(Status.DOWN);
      await().until(() -> application
          .getBean(ApplicationAvailability.class).getLivenessState() == LivenessState.BROKEN);
    }
  }

  @Test
  void aNodeThatFailsDuringTheStartLeavesItsApplicationBroken() {
    // With lazy beans, the order of Spring's listeners is the least favourable.
    try (ConfigurableApplicationContext application =
        start(FailsEarly.class, "spring.main.lazy-initialization=true")) {
      List<LivenessState> seen = application.getBean(FailsEarly.class).seen;
      await().untilAsserted(() -> {
        assertThat(application.getBean(ApplicationAvailability.class).getLivenessState())
            .isEqualTo(LivenessState.BROKEN);
        assertThat(seen).contains(LivenessState.CORRECT).endsWith(LivenessState.BROKEN);
      });
    }
  }

  @Test
  void onlyInATestDoesASecondContextGetAClusterOfItsOwn() throws Exception {
    String test = TestContexts.MARK + "=true";
    try (ConfigurableApplicationContext first = start(Application.class, test);
        ConfigurableApplicationContext second = start(Application.class, test)) {
      assertThat(submit(second.getBean(Node.class), (byte) 1)).isInstanceOf(Outcome.Applied.class);
      assertThat(submit(first.getBean(Node.class), (byte) 1)).isInstanceOf(Outcome.Applied.class);
      assertThatThrownBy(() -> start(Application.class)).hasStackTraceContaining("is in use");
    }
  }

  @Test
  void aNodeFollowsItsSslBundle(@TempDir Path stores) throws Exception {
    List<String> properties = new ArrayList<>(List.of("synod.ssl.bundle=b100"));
    for (int days : new int[] {100, 200}) {
      Path file = store(stores.resolve(days + ".p12"), "n1", "synod:node:n1", days);
      for (String kind : List.of(".keystore", ".truststore")) {
        properties.add("spring.ssl.bundle.jks.b" + days + kind + ".location=" + file.toUri());
        properties.add("spring.ssl.bundle.jks.b" + days + kind + ".password=" + PASSWORD);
      }
    }
    try (ConfigurableApplicationContext application =
        start(Application.class, properties.toArray(String[]::new))) {
      Node node = application.getBean(Node.class);
      Instant first = node.resources().certificateEnd().orElseThrow();
      DefaultSslBundleRegistry bundles = application.getBean(DefaultSslBundleRegistry.class);
      bundles.updateBundle("b100", bundles.getBundle("b200"));
      await().atMost(Duration.ofMinutes(1))
          .until(() -> node.resources().certificateEnd().orElseThrow().isAfter(first));
    }
    properties.removeIf(property -> property.contains("truststore"));
    assertThatThrownBy(() -> start(Application.class, properties.toArray(String[]::new)))
        .hasStackTraceContaining("has no truststore");
  }

  /** A PKCS12 file with a certificate that is its own authority. */
  static Path store(Path file, String alias, String uri, int days) throws Exception {
    assertThat(new ProcessBuilder(
        Path.of(System.getProperty("java.home"), "bin", "keytool").toString(), "-genkeypair",
        "-J-XX:TieredStopAtLevel=1", "-keyalg", "EC", "-keystore", file.toString(), "-storepass",
        PASSWORD, "-alias", alias, "-dname", "CN=" + alias, "-ext", "san=ip:127.0.0.1,uri:" + uri,
        "-validity", Integer.toString(days)).start().waitFor()).isZero();
    return file;
  }

  @Test
  void aMisspelledPropertyStopsTheApplicationAndNamesTheNearest() {
    assertThatThrownBy(() -> start(Application.class, "synod.storge=memory"))
        .hasStackTraceContaining("synod.storge").hasStackTraceContaining("synod.storage");
  }

  @Test
  void anApplicationWithoutAStateMachineHasNoNode() {
    try (ConfigurableApplicationContext application = start(WithoutStateMachine.class)) {
      assertThat(application.getBeansOfType(Node.class)).isEmpty();
    }
  }
}
