package io.synod.testkit.uncaught;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary.Failure;

/** The samples do not name the extension, so these tests also show that JUnit finds it. */
class UncaughtExceptionsTest {
  static class InATest {
    @Test
    void guilty() throws InterruptedException {
      letAThreadDie();
    }

    @Test
    void innocent() {}
  }

  static class DuringAWait {
    @Test
    void guilty() {
      await().ignoreExceptions().untilAsserted(UncaughtExceptionsTest::letAThreadDie);
    }
  }

  static class AfterTheLastTest {
    @Test
    void innocent() {}

    @AfterAll
    static void guilty() throws InterruptedException {
      letAThreadDie();
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {InATest.class, DuringAWait.class})
  void anUncaughtExceptionFailsItsTestAndNoOther(Class<?> sample) {
    assertThat(failuresOf(sample)).singleElement().satisfies(failure -> {
      assertThat(failure.getTestIdentifier().getDisplayName()).isEqualTo("guilty()");
      assertThat(failure.getException()).hasMessageContaining("thread worker")
          .hasRootCauseMessage("planted");
    });
  }

  @Test
  void anExceptionAfterTheLastTestFailsTheClass() {
    assertThat(failuresOf(AfterTheLastTest.class)).singleElement()
        .matches(failure -> failure.getTestIdentifier().isContainer());
  }

  @Test
  void anExpectedExceptionFailsNothing() throws InterruptedException {
    letAThreadDie();
    assertThat(UncaughtExceptions.expectOne()).hasMessage("planted");
  }

  private static void letAThreadDie() throws InterruptedException {
    Thread thread = new Thread(() -> {
      throw new IllegalStateException("planted");
    }, "worker");
    thread.start();
    thread.join();
  }

  private static List<Failure> failuresOf(Class<?> sample) {
    SummaryGeneratingListener listener = new SummaryGeneratingListener();
    LauncherFactory.create().execute(LauncherDiscoveryRequestBuilder.request()
        .selectors(DiscoverySelectors.selectClass(sample)).build(), listener);
    return listener.getSummary().getFailures();
  }
}
