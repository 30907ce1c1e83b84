package io.synod.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.node.Node;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.SnapshotContent;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The state machine looks up a bean in each call, also in those of the replay. */
@Tag("slow")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class RestartInSpringTest {
  @TempDir
  private Path directory;

  /** Is created first, and so causes the start of the node. */
  record Front(Node node, int countAtCreation) {}

  record Service(Node node) {}

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Application {
    @Bean
    Front front(Node node, Service service, Counter counter) {
      return new Front(node, counter.count.get());
    }

    @Bean
    Service service(Node node) {
      return new Service(node);
    }

    @Bean
    Counter counter(BeanFactory beans, @Value("${uses}") String name) {
      return new Counter(() -> beans.getBean(name));
    }
  }

  static final class Counter implements StateMachine {
    private final AtomicInteger count = new AtomicInteger();
    private final Runnable lookUp;

    Counter(Runnable lookUp) {
      this.lookUp = lookUp;
    }

    @Override
    public byte[] apply(Context context, ByteBuffer command) {
      lookUp.run();
      return new byte[] {(byte) count.incrementAndGet()};
    }

    @Override
    public byte[] query(ByteBuffer query) {
      return new byte[0];
    }

    @Override
    public SnapshotContent snapshot() {
      int now = count.get();
      return out -> out.write(now);
    }

    @Override
    public void restore(InputStream snapshot) throws IOException {
      lookUp.run();
      count.set(snapshot.read());
    }
  }

  private ConfigurableApplicationContext start(String uses) {
    return new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE)
        .properties("spring.config.name=none", "synod.node=n1", "synod.members[0]=n1@127.0.0.1:1",
            "synod.transport=local", "uses=" + uses).run("--synod.data=" + directory);
  }

  private void countOnce(boolean takesSnapshot) {
    try (ConfigurableApplicationContext application = start("service")) {
      Node node = application.getBean(Node.class);
      assertThat(node.submit(new byte[1]).toCompletableFuture().join())
          .isInstanceOf(Outcome.Applied.class);
      if (takesSnapshot) {
        node.snapshot().toCompletableFuture().join();
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"service, false", "service, true", "counter, false"})
  void beansGetTheNodeAfterTheReplay(String uses, boolean hasSnapshot) {
    countOnce(hasSnapshot);

    try (ConfigurableApplicationContext application = start(uses)) {
      assertThat(application.getBean(Front.class).countAtCreation()).isEqualTo(1);
    }
  }

  @Test
  void aReplayThatNeedsABeanInCreationEndsBeforeTheApplicationHasStarted() {
    countOnce(false);

    try (ConfigurableApplicationContext application = start("front")) {
      assertThat(application.getBean(Counter.class).count).hasValue(1);
    }
  }

  @Test
  void aReplayThatFailsEndsTheStart() {
    countOnce(false);

    assertThatThrownBy(() -> start("missing")).hasStackTraceContaining("the node could not start");
  }
}
