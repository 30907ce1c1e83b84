package io.synod.runtime;

import io.synod.api.storage.StorageException;
import io.synod.api.transport.TransportException;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.config.check.MemoryNeeds;
import java.io.InterruptedIOException;
import java.net.URL;
import java.nio.channels.ClosedChannelException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Names the causes of a failed start that lie in the application around a node or host. */
final class StartFailures {
  private static final List<Library> LIBRARIES = List.of(
      new Library("com.google.common.", "base.Preconditions", "com.google.guava:guava:33.8.0-jre"),
      new Library("org.yaml.snakeyaml.", "Yaml", "org.yaml:snakeyaml:2.0"),
      new Library("com.google.inject.", "Guice", "com.google.inject:guice:7.0.0"),
      new Library("org.slf4j.", "Logger", "org.slf4j:slf4j-api:2.0.0"));
  /** Causes may form a cycle. */
  private static final int MAX_CAUSES = 20;

  /** One of which the application's build may have chosen an older version, or another flavor. */
  private record Library(String prefix, String anyClass, String needed) {
    boolean isNamedBy(LinkageError error) {
      return String.valueOf(error.getMessage()).replace('/', '.').contains(prefix);
    }

    String advice(LinkageError error) {
      URL found = StartFailures.class.getClassLoader()
          .getResource((prefix + anyClass).replace('.', '/') + ".class");
      String[] parts = needed.split(":", -1);
      return "Synod does not work with the " + parts[0] + ":" + parts[1] + " of "
          + (found == null ? "this class path" : found.getPath().replaceFirst("!/[^!]*$", ""))
          + ". Declare the following version, or a later one. Maven: <dependency><groupId>"
          + parts[0] + "</groupId><artifactId>" + parts[1] + "</artifactId><version>" + parts[2]
          + "</version></dependency>. Gradle: implementation(\"" + needed + "\"). (" + error
          + ")";
    }
  }

  interface Start<N> {
    N run() throws InvalidConfigurationException, StorageException, TransportException;
  }

  private StartFailures() {}

  static <N> N explained(Start<N> start)
      throws InvalidConfigurationException, StorageException, TransportException {
    try {
      return start.run();
    } catch (StorageException e) {
      // An interrupt closes each file that the thread uses, which looks like a failing disk.
      throw Thread.currentThread().isInterrupted() && isClosedByInterrupt(e)
          ? new StorageException("the start was given up, because its thread was interrupted."
              + " The store is not damaged: start again", e)
          : e;
    } catch (RuntimeException | Error e) { // Guava's caches wrap one error in another
      Optional<String> advice = causes(e).filter(LinkageError.class::isInstance)
          .map(LinkageError.class::cast).flatMap(error -> LIBRARIES.stream()
              .filter(library -> library.isNamedBy(error)).map(library -> library.advice(error)))
          .findFirst()
          .or(() -> causes(e).flatMap(cause -> MemoryNeeds.advice(cause).stream()).findFirst());
      if (advice.isPresent()) {
        throw new IllegalStateException(advice.get(), e);
      }
      throw e;
    }
  }

  private static boolean isClosedByInterrupt(Throwable failure) {
    return causes(failure).anyMatch(cause -> cause instanceof ClosedChannelException
        || cause instanceof InterruptedIOException);
  }

  private static Stream<Throwable> causes(Throwable failure) {
    return Stream.iterate(failure, cause -> cause != null, Throwable::getCause).limit(MAX_CAUSES);
  }
}
