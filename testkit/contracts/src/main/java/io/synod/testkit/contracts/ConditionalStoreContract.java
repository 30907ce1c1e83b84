package io.synod.testkit.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.passive.ConditionalStore;
import io.synod.api.passive.ConditionalStore.VersionedValue;
import io.synod.api.storage.StorageException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The properties of every {@link ConditionalStore}. */
public abstract class ConditionalStoreContract {
  private static final String NAME = "value";
  private static final int WRITERS = 4;
  private static final int ROUNDS = 25;
  private static final long TIMEOUT_SECONDS = 60;
  private static final int LARGE = 512 << 10;

  /** Opens the store of this test, which is empty before the test, for one thread. */
  protected abstract ConditionalStore open() throws StorageException;

  @Test
  void aNewStoreIsEmpty() throws Exception {
    try (ConditionalStore store = open()) {
      assertThat(store.read(NAME)).isEmpty();
      assertThat(store.place()).isNotBlank();
    }
  }

  @Test
  void aValueIsCreatedOnce() throws Exception {
    try (ConditionalStore store = open()) {
      Optional<String> version = store.create(NAME, bytes(1));
      assertThat(version).isPresent();
      assertThat(store.create(NAME, bytes(2))).as("there is a value").isEmpty();
      assertThat(number(store.read(NAME))).isEqualTo(1);
      assertThat(store.read(NAME).map(VersionedValue::version)).isEqualTo(version);
    }
  }

  @Test
  void aValueIsReplacedOnlyIfItHasNotChanged() throws Exception {
    try (ConditionalStore store = open()) {
      String first = store.create(NAME, bytes(1)).orElseThrow();
      String second = store.replace(NAME, first, bytes(2)).orElseThrow();
      assertThat(second).isNotEqualTo(first);
      assertThat(store.replace(NAME, first, bytes(3))).as("an old version").isEmpty();
      assertThat(number(store.read(NAME))).isEqualTo(2);
      assertThat(store.replace(NAME, second, bytes(4))).isPresent();
    }
  }

  @Test
  void aMissingValueIsNotReplaced() throws Exception {
    try (ConditionalStore store = open()) {
      String version = store.create("another", bytes(1)).orElseThrow();
      assertThat(store.replace(NAME, version, bytes(2))).isEmpty();
      assertThat(store.read(NAME)).isEmpty();
    }
  }

  @Test
  void anotherConnectionSeesLargeValues() throws Exception {
    try (ConditionalStore store = open(); ConditionalStore other = open()) {
      byte[] large = new byte[(int) Math.min(LARGE, store.maxBytes())];
      large[large.length - 1] = 7;
      String version = store.create(NAME, large).orElseThrow();
      VersionedValue seen = other.read(NAME).orElseThrow();
      assertThat(seen.bytes()).isEqualTo(large);
      assertThat(seen.version()).isEqualTo(version);
    }
  }

  @Test
  void noWriteIsLostWhileSeveralConnectionsWrite() throws Exception {
    try (ConditionalStore store = open()) {
      assertThat(store.create(NAME, bytes(0))).isPresent();
      ExecutorService threads = Executors.newFixedThreadPool(WRITERS);
      List<Future<?>> writers = new ArrayList<>();
      for (int i = 0; i < WRITERS; i++) {
        writers.add(threads.submit(this::count));
      }
      threads.shutdown();
      for (Future<?> writer : writers) {
        writer.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
      }
      assertThat(number(store.read(NAME))).isEqualTo(WRITERS * ROUNDS);
    }
  }

  private Void count() throws StorageException {
    try (ConditionalStore store = open()) {
      for (int done = 0; done < ROUNDS;) {
        VersionedValue now = store.read(NAME).orElseThrow();
        int next = number(Optional.of(now)) + 1;
        done += store.replace(NAME, now.version(), bytes(next)).isPresent() ? 1 : 0;
      }
    }
    return null;
  }

  private static byte[] bytes(int number) {
    return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
  }

  private static int number(Optional<VersionedValue> value) {
    return ByteBuffer.wrap(value.orElseThrow().bytes()).getInt();
  }
}
