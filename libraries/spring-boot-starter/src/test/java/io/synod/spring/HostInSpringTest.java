package io.synod.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.MeterRegistry;
import io.synod.api.host.GroupSpec;
import io.synod.api.host.Host;
import io.synod.api.replication.Outcome;
import io.synod.runtime.Synod;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Tag("slow")
class HostInSpringTest {
  private static final String HOSTS = "h1@127.0.0.1:11,h2@127.0.0.1:12,h3@127.0.0.1:13";

  @TempDir
  private Path directory;

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class WithMachines {
    @Bean
    GroupMachines machines() {
      return group -> new SynodAutoConfigurationTest.Echo();
    }
  }

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class WithOwnHost {
    @Bean
    Host own(ConfigurableApplicationContext application) throws Exception {
      return host("h1", Path.of(application.getEnvironment().getRequiredProperty("synod.data")));
    }
  }

  private static Host host(String name, Path data) throws Exception {
    return Synod.host().set("synod.node", name).set("synod.members", HOSTS)
        .set("synod.transport", "local").set("synod.data", data.toString())
        .machines(group -> new SynodAutoConfigurationTest.Echo()).start();
  }

  private static void awaitState(ConfigurableApplicationContext application, Status health,
      ReadinessState readiness, String groups) {
    await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
      assertThat(application.getBean("synodHealthIndicator", HealthIndicator.class).health()
          .getStatus()).isEqualTo(health);
      assertThat(application.getBean(ApplicationAvailability.class).getReadinessState())
          .isEqualTo(readiness);
      assertThat(application.getBean(MeterRegistry.class).get("synod.groups").tag("health", groups)
          .gauge().value()).isEqualTo(1);
    });
  }

  @ParameterizedTest
  @ValueSource(classes = {WithMachines.class, WithOwnHost.class})
  void anApplicationIsDownWhileTwoOfThreeHostsAre(Class<?> beans) throws Exception {
    try (ConfigurableApplicationContext application = new SpringApplicationBuilder(beans)
        .web(WebApplicationType.NONE).properties("spring.config.name=none", "synod.node=h1",
            "synod.members=" + HOSTS, "synod.transport=local")
        .run("--synod.data=" + directory.resolve("h1"))) {
      try (Host second = host("h2", directory.resolve("h2"));
          Host third = host("h3", directory.resolve("h3"))) {
        second.create(GroupSpec.named("echo").copies(3)).toCompletableFuture().join();
        assertThat(third.client().group("echo").submit(new byte[] {1}).toCompletableFuture().join())
            .isInstanceOf(Outcome.Applied.class);
        awaitState(application, Status.UP, ReadinessState.ACCEPTING_TRAFFIC, "healthy");
      }
      awaitState(application, Status.DOWN, ReadinessState.REFUSING_TRAFFIC, "unavailable");
    }
  }
}
