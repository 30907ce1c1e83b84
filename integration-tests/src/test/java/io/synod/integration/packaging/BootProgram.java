package io.synod.integration.packaging;

import io.micrometer.core.instrument.MeterRegistry;
import io.synod.api.node.Node;
import io.synod.api.replication.StateMachine;
import io.synod.client.SynodClient;
import io.synod.examples.embedding.Counter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.expression.spel.standard.SpelExpressionParser;

/** An application for any version of Spring Boot. It uses its node, and logs what it sees. */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
class BootProgram {
  private static final Logger LOG = LoggerFactory.getLogger(BootProgram.class);

  @Bean
  StateMachine counter() {
    return new Counter();
  }

  /** The arguments: the address of the node, and the configuration files of further nodes. */
  public static void main(String[] arguments) throws Exception {
    try (ConfigurableApplicationContext application = SpringApplication.run(BootProgram.class,
            "--synod.node=n1", "--synod.cluster=boot", "--synod.members=n1@" + arguments[0],
            "--synod.data=data", "--management.endpoint.health.show-details=always");
        SynodClient client = SynodClient.builder("boot").node(arguments[0]).build()) {
      LOG.info("node: "
          + application.getBean(Node.class).submit(new byte[0]).toCompletableFuture().get());
      LOG.info("client: " + client.submit(new byte[0]).toCompletableFuture().get());
      // By an expression, because the types of health differ between the versions.
      LOG.info("health: " + new SpelExpressionParser().parseExpression(
              "healthForPath('synod').status.code + ' ' + healthForPath('synod').details")
          .getValue(application.getBean("healthEndpoint")));
      ApplicationAvailability availability = application.getBean(ApplicationAvailability.class);
      LOG.info("available: " + availability.getLivenessState() + " "
          + availability.getReadinessState());
      LOG.info("metrics: "
          + (application.getBean(MeterRegistry.class).find("synod.leading").gauge() != null));
      application.getBean(Node.class).close();
      LOG.info("without the node: " + availability.getReadinessState());
    }
    for (int i = 1; i < arguments.length; i++) {
      LOG.info(arguments[i] + ":");
      Counter.main(new String[] {arguments[i]});
    }
    Path libraries = Path.of("/proc/self/maps");
    LOG.info("epoll: " + (Files.exists(libraries)
        && Files.readString(libraries).contains("libsynod_shaded_netty_transport_native_epoll")));
  }
}
