package io.synod.spring;

import com.google.inject.Module;
import io.micrometer.core.instrument.MeterRegistry;
import io.synod.api.node.Node;
import io.synod.api.node.NodeObserver;
import io.synod.api.replication.StateMachine;
import io.synod.metrics.NodeMetrics;
import io.synod.runtime.NodeBuilder;
import io.synod.runtime.Synod;
import io.synod.security.SafeLog;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ApplicationAvailabilityBean;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Starts a {@link Node} if the application has a {@link StateMachine} bean, and closes it after all
 * beans that use it. The node takes its configuration from the properties {@code synod.*} of the
 * application, and Guice bindings from beans of type {@link Module}. Beans of type
 * {@link NodeObserver} receive its measurements; one of them is {@link NodeMetrics} if the
 * application has a {@link MeterRegistry}.
 *
 * <p>If the node fails, the application becomes not live, so that its environment restarts it.
 */
@AutoConfiguration(before = ApplicationAvailabilityAutoConfiguration.class, afterName = {
    "org.springframework.boot.micrometer.metrics.autoconfigure"
        + ".CompositeMeterRegistryAutoConfiguration",
    // Its name in Spring Boot 3.
    "org.springframework.boot.actuate.autoconfigure.metrics"
        + ".CompositeMeterRegistryAutoConfiguration"})
@ConditionalOnBean(StateMachine.class)
public class SynodAutoConfiguration {
  /** The node of this application. Blocks until the node has replayed its journal. */
  @Bean(destroyMethod = "close")
  @ConditionalOnMissingBean
  Node synodNode(
      StateMachine machine, ObjectProvider<Module> bindings,
      ObjectProvider<NodeObserver> observers, ConfigurableApplicationContext application)
      throws Exception {
    NodeBuilder builder = Synod.node().stateMachine(machine);
    SynodProperties.of(application.getEnvironment(), Synod.catalog().keys(),
        SafeLog.of("io.synod.node")::warn).forEach(builder::set);
    bindings.orderedStream().forEach(builder::bindings);
    observers.orderedStream().forEach(builder::observer);
    return builder.start();
  }

  @Bean
  SmartInitializingSingleton synodLiveness(
      ObjectProvider<Node> nodes, ConfigurableApplicationContext application) {
    return () -> nodes.forEach(node -> NodeLiveness.watch(node, application));
  }

  /** Makes the application ready only while its node is. */
  @Bean
  @ConditionalOnMissingBean(ApplicationAvailability.class)
  ApplicationAvailabilityBean applicationAvailability(ObjectProvider<Node> nodes) {
    return new NodeReadiness(nodes);
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(HealthIndicator.class)
  @ConditionalOnEnabledHealthIndicator("synod")
  static class Boot4Health {
    @Bean
    @ConditionalOnMissingBean(name = "synodHealthIndicator")
    HealthIndicator synodHealthIndicator(Node node) {
      return () -> {
        NodeHealth health = NodeHealth.of(node);
        return Health.status(health.status()).withDetails(health.details()).build();
      };
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = Boot3HealthIndicator.TYPE)
  @ConditionalOnExpression(
      "${management.health.synod.enabled:${management.health.defaults.enabled:true}}")
  static class Boot3Health {
    @Bean
    @ConditionalOnMissingBean(name = "synodHealthIndicator")
    Boot3HealthIndicator synodHealthIndicator(
        ObjectProvider<Node> node, ConfigurableApplicationContext application) {
      return new Boot3HealthIndicator(node::getObject, application.getClassLoader());
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(MeterRegistry.class)
  @ConditionalOnBean(MeterRegistry.class)
  static class Metrics {
    @Bean
    @ConditionalOnMissingBean
    NodeMetrics synodMetrics(MeterRegistry registry) {
      return new NodeMetrics(registry);
    }

    @Bean
    SmartInitializingSingleton synodGauges(NodeMetrics metrics, Node node) {
      return () -> metrics.watch(node);
    }
  }
}
