package io.synod.testkit.uncaught;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Fails a test if any thread has an uncaught exception. JUnit finds this extension on the class
 * path. An exception between two tests fails the second one, or the class after its last test.
 */
public final class UncaughtExceptions
    implements BeforeAllCallback, AfterEachCallback, AfterAllCallback {

  private record Recorder(BlockingQueue<AssertionError> failures)
      implements Thread.UncaughtExceptionHandler {
    @Override
    public void uncaughtException(Thread thread, Throwable e) {
      failures.add(new AssertionError("uncaught in the thread " + thread.getName() + ": " + e, e));
    }
  }

  /** Waits for the next uncaught exception, which then does not fail the test. */
  public static Throwable expectOne() throws InterruptedException {
    AssertionError failure = recorded().poll(1, TimeUnit.MINUTES);
    if (failure == null) {
      throw new AssertionError("no thread has had an uncaught exception");
    }
    return failure.getCause();
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    if (!(Thread.getDefaultUncaughtExceptionHandler() instanceof Recorder)) {
      Thread.setDefaultUncaughtExceptionHandler(new Recorder(new LinkedBlockingQueue<>()));
    }
    // Awaitility would install its own handler during each wait, and might ignore what it gets.
    Awaitility.doNotCatchUncaughtExceptionsByDefault();
  }

  @Override
  public void afterEach(ExtensionContext context) {
    throwRecorded();
  }

  @Override
  public void afterAll(ExtensionContext context) {
    throwRecorded();
  }

  private static void throwRecorded() {
    List<AssertionError> failures = new ArrayList<>();
    if (recorded().drainTo(failures) > 0) {
      AssertionError first = failures.remove(0);
      failures.forEach(first::addSuppressed);
      throw first;
    }
  }

  private static BlockingQueue<AssertionError> recorded() {
    Thread.UncaughtExceptionHandler handler = Thread.getDefaultUncaughtExceptionHandler();
    if (handler instanceof Recorder recorder) {
      return recorder.failures();
    }
    throw new AssertionError("the handler of uncaught exceptions was replaced with " + handler);
  }
}
