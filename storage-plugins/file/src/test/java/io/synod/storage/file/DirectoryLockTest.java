package io.synod.storage.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import io.synod.files.OsDisk;
import io.synod.files.StoreGuard;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class DirectoryLockTest {
  @TempDir
  private Path directory;

  /** Another process. With a second argument, it knows only the lock of the system. */
  static final class Second {
    private Second() {}

    public static void main(String[] arguments) throws IOException {
      Path store = Path.of(arguments[0]);
      if (arguments.length == 1) {
        DirectoryLock.take(store).close();
      } else {
        try (FileChannel file = FileChannel.open(store.resolve("lock"), StandardOpenOption.WRITE)) {
          if (file.tryLock() == null) {
            throw new IOException("it is in use");
          }
        }
      }
    }
  }

  /** Another process that cannot see this one, as in a container. It ends with its input. */
  static final class Stranger {
    private Stranger() {}

    public static void main(String[] arguments) throws IOException {
      Path lock = Path.of(arguments[0], "lock");
      try (FileChannel file = FileChannel.open(lock, StandardOpenOption.WRITE)) {
        file.lock();
        file.truncate(0); // shows the test that it has the lock
        System.in.readAllBytes();
      }
    }
  }

  private Process start(Class<?> program, String... more) throws IOException {
    List<String> command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java",
        "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"),
        program.getName(), directory.toString()));
    command.addAll(List.of(more));
    return new ProcessBuilder(command).redirectErrorStream(true).start();
  }

  /** Drops the lock, and lets the guard check so many times while a stranger holds it. */
  private void checkBesideStranger(StoreGuard guard, int checks) throws Exception {
    readLockFile();
    Process stranger = start(Stranger.class);
    try {
      await().atMost(Duration.ofMinutes(1)).until(() -> Files.size(directory.resolve("lock")) == 0);
      IntStream.range(0, checks).forEach(each -> guard.check());
    } finally {
      stranger.destroyForcibly().waitFor();
    }
    guard.check();
  }

  private String complaintOfSecond(String... more) throws Exception {
    Process second = start(Second.class, more);
    String said = new String(second.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return second.waitFor() == 0 ? "" : said;
  }

  private void readLockFile() throws IOException {
    assertThat(Files.readAllBytes(directory.resolve("lock"))).isNotNull();
  }

  @Test
  void anotherProcessIsRefusedAlthoughThisOneHasReadTheFile() throws Exception {
    DirectoryLock lock = DirectoryLock.take(directory);
    lock.nameOwner();
    readLockFile();

    assertThat(complaintOfSecond()).contains("is in use by a running node");
    lock.close();
    assertThat(complaintOfSecond()).isEmpty();
  }

  @Test
  void aRunningStoreTakesADroppedLockAgain() throws Exception {
    try (Storage storage = Stores.open(new OsDisk(), directory)) {
      StoreGuard guard = StoreGuard.of(storage).orElseThrow();
      guard.start();
      readLockFile();
      guard.check();

      assertThat(complaintOfSecond("plain")).contains("it is in use");
      assertThat(guard.warning()).isEmpty();
    }
  }

  @Test
  void aSecondOwnerCausesALastingWarningAndStopsNothing() throws Exception {
    try (Storage storage = Stores.open(new OsDisk(), directory)) {
      StoreGuard guard = StoreGuard.of(storage).orElseThrow();
      guard.start();
      checkBesideStranger(guard, 3);

      assertThat(guard.warning()).get().asString()
          .contains("another process has locked", directory.toString());
      assertThat(guard.isDamaged()).isFalse();
    }
  }

  @Test
  void processesThatHoldTheLockBrieflyCauseNoWarning() throws Exception {
    try (Storage storage = Stores.open(new OsDisk(), directory)) {
      StoreGuard guard = StoreGuard.of(storage).orElseThrow();
      guard.start();
      checkBesideStranger(guard, 2);
      checkBesideStranger(guard, 2);

      assertThat(guard.warning()).isEmpty();
    }
  }

  @Test
  void aStoreThatGetsItsLockBackNamesItsProcessAgain() throws Exception {
    try (Storage storage = Stores.open(new OsDisk(), directory)) {
      StoreGuard guard = StoreGuard.of(storage).orElseThrow();
      guard.start();
      checkBesideStranger(guard, 1);
      readLockFile();

      assertThat(complaintOfSecond()).contains("is in use by a running node");
    }
  }

  @Test
  void aLockOfAnotherClassLoaderIsReportedAsInUse() throws Exception {
    try (FileChannel other = FileChannel.open(
        directory.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      assertThat(other.tryLock()).isNotNull();

      assertThatThrownBy(() -> DirectoryLock.take(directory))
          .isInstanceOf(StorageException.class).hasMessageContaining("is in use");
    }
  }

  @Test
  void anIdThatNowBelongsToAThreadOfThisProcessMeansNothing() throws Exception {
    Path thread = Files.readSymbolicLink(Path.of("/proc/thread-self")).getFileName();
    Files.writeString(directory.resolve("lock"), thread.toString());

    assertThatCode(() -> DirectoryLock.take(directory).close()).doesNotThrowAnyException();
  }

  @Test
  void theIdOfALivingProcessMeansNothingInACopyOrAfterACrash(@TempDir Path original)
      throws Exception {
    DirectoryLock lock = DirectoryLock.take(original);
    lock.nameOwner();
    Files.copy(original.resolve("lock"), directory.resolve("lock"));

    assertThat(directory.resolve("lock")).isNotEmptyFile();
    assertThat(complaintOfSecond()).isEmpty();
    lock.close();
  }
}
