package io.synod.spring;

import com.google.inject.Module;
import io.micrometer.core.instrument.MeterRegistry;
import io.synod.api.host.Host;
import io.synod.api.node.Node;
import io.synod.api.node.NodeObserver;
import io.synod.api.replication.StateMachine;
import io.synod.metrics.HostMetrics;
import io.synod.metrics.NodeMetrics;
import io.synod.runtime.HostBuilder;
import io.synod.runtime.NodeBuilder;
import io.synod.runtime.Synod;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.security.SafeLog;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.TrustManager;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.AnyNestedCondition;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ApplicationAvailabilityBean;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;

/**
 * Starts a {@link Node} if the application has a {@link StateMachine} bean, or a {@link Host} if it
 * has {@link GroupMachines}, and closes it after all beans that use it. It takes its configuration
 * from the properties {@code synod.*} of the application, and Guice bindings from beans of type
 * {@link Module}. Beans of type {@link NodeObserver} receive its measurements; one of them is
 * {@link NodeMetrics} or {@link HostMetrics} if the application has a {@link MeterRegistry}.
 *
 * <p>If it fails, the application becomes not live, so that its environment restarts it. A host
 * that the application declares itself gets health, readiness, liveness and gauges, too.
 */
@AutoConfiguration(before = ApplicationAvailabilityAutoConfiguration.class, afterName = {
    "org.springframework.boot.micrometer.metrics.autoconfigure"
        + ".CompositeMeterRegistryAutoConfiguration",
    // Its name in Spring Boot 3.
    "org.springframework.boot.actuate.autoconfigure.metrics"
        + ".CompositeMeterRegistryAutoConfiguration"})
@Conditional(SynodAutoConfiguration.NodeOrHost.class)
public class SynodAutoConfiguration {
  static class NodeOrHost extends AnyNestedCondition {
    NodeOrHost() {
      super(ConfigurationPhase.REGISTER_BEAN);
    }

    @ConditionalOnBean(StateMachine.class)
    static class WithNode {}

    @ConditionalOnBean(GroupMachines.class)
    static class WithHost {}

    @ConditionalOnBean(Host.class)
    static class WithOwnHost {}
  }

  /** The node of this application. {@link MachineStart} waits for the replay of its journal. */
  @Bean(name = MachineStart.NODE, destroyMethod = "close")
  @ConditionalOnBean(StateMachine.class)
  @ConditionalOnMissingBean
  Node synodNode(
      StateMachine machine, ObjectProvider<Module> bindings,
      ObjectProvider<NodeObserver> observers, ConfigurableApplicationContext application,
      TestContexts others, ApplicationHealth own, MachineStart gate) throws Exception {
    NodeBuilder builder = Synod.node().stateMachine(machine).applicationHealth(own::health);
    configure(application, others, builder::set, builder::tls);
    bindings.orderedStream().forEach(builder::bindings);
    observers.orderedStream().forEach(builder::observer);
    return gate.start(builder);
  }

  /** The host of this application. Its replicas start in the background. */
  @Bean(name = MachineStart.HOST, destroyMethod = "close")
  @ConditionalOnBean(GroupMachines.class)
  @ConditionalOnMissingBean
  Host synodHost(
      GroupMachines machines, ObjectProvider<Module> bindings,
      ObjectProvider<NodeObserver> observers, ConfigurableApplicationContext application,
      TestContexts others, ApplicationHealth own, MachineStart gate) throws Exception {
    HostBuilder builder = Synod.host().applicationHealth(own::health);
    configure(application, others, builder::set, builder::tls);
    bindings.orderedStream().forEach(builder::bindings);
    observers.orderedStream().forEach(builder::observer);
    return gate.start(builder, machines);
  }

  @Bean
  static ApplicationHealth synodApplicationHealth(ConfigurableApplicationContext application) {
    return new ApplicationHealth(application);
  }

  @Bean
  static MachineStart synodMachineStart(ConfigurableApplicationContext application) {
    return new MachineStart(application.getBeanFactory());
  }

  @Bean
  TestContexts synodTestContexts(ConfigurableApplicationContext application) {
    return new TestContexts(application.getEnvironment());
  }

  private static void configure(ConfigurableApplicationContext application, TestContexts others,
      BiConsumer<String, String> set, BiConsumer<KeyManager[], TrustManager[]> tls)
      throws InvalidConfigurationException, IOException {
    Map<String, String> keys = SynodProperties.of(application.getEnvironment(),
        Synod.catalog(List.of(SynodProperties.BUNDLE)).keys(), SafeLog.of("io.synod.node")::warn);
    String bundle = keys.remove(SynodProperties.BUNDLE.key());
    if (bundle != null && !bundle.isEmpty()) {
      BundleManagers managers = new BundleManagers(application.getBean(SslBundles.class), bundle);
      tls.accept(new KeyManager[] {managers}, new TrustManager[] {managers});
    }
    others.separated(keys).forEach(set);
  }

  @Bean
  SmartInitializingSingleton synodLiveness(ObjectProvider<Node> nodes, ObjectProvider<Host> hosts,
      ConfigurableApplicationContext application, MachineStart start) {
    return () -> {
      Stream.concat(nodes.stream().map(Node::stopped), hosts.stream().map(Host::stopped))
          .forEach(stopped -> NodeLiveness.watch(stopped, application));
      start.awaitReplay();
    };
  }

  /** Makes the application ready only while its node or host is. */
  @Bean
  @ConditionalOnMissingBean(ApplicationAvailability.class)
  ApplicationAvailabilityBean applicationAvailability(ConfigurableApplicationContext application) {
    return new NodeReadiness(() -> NodeHealth.of(application));
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(HealthIndicator.class)
  @ConditionalOnEnabledHealthIndicator("synod")
  static class Boot4Health {
    @Bean
    @ConditionalOnMissingBean(name = "synodHealthIndicator")
    HealthIndicator synodHealthIndicator(ConfigurableApplicationContext application) {
      return () -> {
        NodeHealth health = NodeHealth.of(application);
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
    Boot3HealthIndicator synodHealthIndicator(ConfigurableApplicationContext application) {
      return new Boot3HealthIndicator(
          () -> NodeHealth.of(application), application.getClassLoader());
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(MeterRegistry.class)
  @ConditionalOnBean({MeterRegistry.class, StateMachine.class})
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

  /** Both kinds have the same meters, so an application with a node shows only those of that. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(MeterRegistry.class)
  @ConditionalOnBean(MeterRegistry.class)
  @ConditionalOnMissingBean(StateMachine.class)
  static class MetricsOfHost {
    @Bean
    @ConditionalOnMissingBean
    HostMetrics synodHostMetrics(MeterRegistry registry) {
      return new HostMetrics(registry);
    }

    @Bean
    SmartInitializingSingleton synodHostGauges(HostMetrics metrics, ObjectProvider<Host> hosts) {
      return () -> hosts.ifUnique(metrics::watch);
    }
  }
}
