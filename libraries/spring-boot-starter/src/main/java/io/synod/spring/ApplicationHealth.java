package io.synod.spring;

import io.synod.api.node.Health;
import java.util.Optional;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.core.Ordered;

/**
 * The application's part of the health that the admin port shows. It does not wait for Spring's
 * {@code ACCEPTING_TRAFFIC}, which never comes if a runner works in a loop.
 */
final class ApplicationHealth implements ApplicationListener<ApplicationEvent>, Ordered {
  private static final Health STARTING = Health.failing(
      "the application is still starting: Spring has not yet started all beans. See its log");
  private static final Health REFUSING = Health.failing(
      "the application has published the readiness state REFUSING_TRAFFIC. See its log");
  private static final Health BROKEN = new Health(Optional.empty(), Optional.of(
      "the application has published the liveness state BROKEN. See its log, and restart it"));

  private final ApplicationContext application;
  private volatile Health start = STARTING;
  private volatile Health readiness = Health.GOOD;
  private volatile Health liveness = Health.GOOD;

  ApplicationHealth(ApplicationContext application) {
    this.application = application;
  }

  /** Comes first, because a listener of the application may never return. */
  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE;
  }

  @Override
  public void onApplicationEvent(ApplicationEvent event) {
    if (event instanceof ContextRefreshedEvent refreshed) {
      // A child context also sends its events here, and may start earlier.
      if (refreshed.getApplicationContext().equals(application)) {
        start = Health.GOOD;
      }
    } else if (event instanceof AvailabilityChangeEvent<?> change) {
      if (change.getState() instanceof ReadinessState state) {
        readiness = state == ReadinessState.REFUSING_TRAFFIC ? REFUSING : Health.GOOD;
      } else if (change.getState() instanceof LivenessState state) {
        liveness = state == LivenessState.BROKEN ? BROKEN : Health.GOOD;
      }
    }
  }

  Health health() {
    return start.and(readiness).and(liveness);
  }
}
