package io.synod.spring;

import io.synod.api.node.Health;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextRefreshedEvent;

/** Fails until the application has started, so that a broken release never counts as ready. */
final class ApplicationStart implements ApplicationListener<ApplicationEvent> {
  private final ApplicationContext application;
  private volatile Health health = Health.failing("the application is still starting: Spring has"
      + " not yet created all beans and run all runners. See its log");

  ApplicationStart(ApplicationContext application) {
    this.application = application;
  }

  /** Only a SpringApplication, which also provides the arguments, publishes its readiness. */
  @Override
  public void onApplicationEvent(ApplicationEvent event) {
    if (event instanceof AvailabilityChangeEvent<?> change
            && change.getState() == ReadinessState.ACCEPTING_TRAFFIC
        || event instanceof ContextRefreshedEvent
            && application.getBeanNamesForType(ApplicationArguments.class).length == 0) {
      health = Health.GOOD;
    }
  }

  Health health() {
    return health;
  }
}
