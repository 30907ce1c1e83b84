package io.synod.runtime.host.backup;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Connects code that blocks with code that uses stages. */
public final class Blocking {
  /** Work that may wait for disks and other hosts. */
  public interface Work<T> {
    T run() throws IOException;
  }

  private Blocking() {}

  /** Starts each task at once. Its threads end by themselves, and do not keep the JVM alive. */
  public static Executor threads(String name) {
    return new ThreadPoolExecutor(
        0, Integer.MAX_VALUE, 1, TimeUnit.SECONDS, new SynchronousQueue<>(), task -> {
          Thread thread = new Thread(task, name);
          thread.setDaemon(true);
          return thread;
        });
  }

  /** An IOException fails the stage with an IllegalStateException, as the stages of a host do. */
  public static <T> CompletableFuture<T> on(Executor threads, Work<T> work) {
    return CompletableFuture.supplyAsync(() -> {
      try {
        return work.run();
      } catch (IOException e) {
        throw new IllegalStateException(reason(e), e);
      }
    }, threads);
  }

  /** Waits for the result. Any failure is an IOException with its reason. */
  public static <T> T await(CompletionStage<T> stage) throws IOException {
    try {
      return stage.toCompletableFuture().join();
    } catch (CompletionException e) {
      throw new IOException(reason(e), e.getCause());
    }
  }

  /** A sentence about that failure. */
  public static String reason(Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    // The message of a file system may be only the name of a file.
    return cause instanceof FileSystemException || cause.getMessage() == null
        ? cause.toString() : cause.getMessage();
  }
}
