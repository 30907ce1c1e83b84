package io.synod.integration.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The load generator that comes with Redis; a test that needs it is skipped where it is not. */
public final class RedisBenchmark implements AutoCloseable {
  private static final String PROGRAM = "redis-benchmark";

  private final Process process;
  private final Path out;

  private RedisBenchmark(Process process, Path out) {
    this.process = process;
    this.out = out;
  }

  /** SET, GET and INCR, so often each, with 50 connections and 16 requests in flight on each. */
  public static RedisBenchmark start(Path directory, int port, int requests) {
    assumeInstalled(PROGRAM);
    try {
      Path out = Files.createTempFile(directory, PROGRAM, ".out");
      return new RedisBenchmark(new ProcessBuilder(PROGRAM, "-h", "127.0.0.1",
          "-p", Integer.toString(port), "-t", "set,get,incr", "-c", "50", "-P", "16",
          "-n", Integer.toString(requests), "-q")
          .redirectErrorStream(true).redirectOutput(out.toFile()).start(), out);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Waits for the end, which must be a good one; returns what it said. */
  public String result() {
    try {
      assertThat(process.waitFor(ChildProcess.TIMEOUT.toSeconds(), TimeUnit.SECONDS))
          .as(PROGRAM + " ends in time").isTrue();
      String said = Files.readString(out);
      assertThat(process.exitValue()).as(said).isZero();
      return said;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      throw new IllegalStateException("interrupted", e);
    } finally {
      close();
    }
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }

  /** Skips the test if this program of the Debian package redis-tools is not on the path. */
  public static void assumeInstalled(String program) {
    assumeTrue(Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
        .anyMatch(entry -> Files.isExecutable(Path.of(entry, program))), program
        + " is not installed (Debian package redis-tools): nothing was tested");
  }
}
