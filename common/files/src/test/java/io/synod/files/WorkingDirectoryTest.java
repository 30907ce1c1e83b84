package io.synod.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.format.Feature;
import io.synod.api.replication.DiskStateMachine;
import io.synod.api.replication.ForwardingStateMachine;
import io.synod.api.replication.StateMachine;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WorkingDirectoryTest {
  private static final int LEVEL = Feature.HIGHEST_LEVEL;

  private final OneFile machine = new OneFile();

  @TempDir
  private Path store;

  private static final class OneFile implements DiskStateMachine {
    private Remainder rest = Remainder.NONE;
    private Path file;

    @Override
    public void open(Path directory) throws IOException {
      file = Files.writeString(directory.resolve("a file"), "content");
    }

    @Override
    public Remainder snapshotFiles(Path target) throws IOException {
      Files.createLink(target.resolve(file.getFileName()), file);
      return rest;
    }

    @Override
    public boolean isImmutable(String name) {
      return true;
    }

    @Override
    public void close() {
      file = null;
    }

    @Override
    public byte[] apply(Context context, ByteBuffer command) {
      return new byte[0];
    }

    @Override
    public byte[] query(ByteBuffer query) {
      return new byte[0];
    }
  }

  /** Has a file that changes in a subdirectory. Its snapshot links that under the given name. */
  private static final class Tree extends ForwardingStateMachine implements DiskStateMachine {
    private final String linkedAs;
    private Path directory;

    Tree(String linkedAs) {
      this.linkedAs = linkedAs;
    }

    @Override
    protected StateMachine inner() {
      return new OneFile();
    }

    @Override
    public void open(Path place) {
      directory = place;
    }

    void append(String text) throws IOException {
      Path file = Files.createDirectories(directory.resolve("region")).resolve("changes");
      Files.writeString(file, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    @Override
    public Remainder snapshotFiles(Path target) throws IOException {
      Files.createDirectories(target.resolve(linkedAs).getParent());
      Files.createDirectories(target.resolve("empty/too"));
      Files.createLink(target.resolve(linkedAs), directory.resolve("region/changes"));
      return Remainder.NONE;
    }

    @Override
    public void close() {}
  }

  private WorkingDirectory open(Tree tree) throws IOException {
    FilePool pool = FilePool.in(store, new UnforcedDisk());
    pool.create();
    WorkingDirectory work = new WorkingDirectory(tree, pool);
    work.open(Manifest.NONE);
    tree.append("old");
    return work;
  }

  @Test
  void aTreeComesBackAsItWasAlthoughALinkedFileHasChangedSince() throws IOException {
    Tree tree = new Tree("a/b/copy");
    WorkingDirectory work = open(tree);
    WorkingDirectory.Staged staged = work.stage(LEVEL).finish();
    FilePool.in(store, new UnforcedDisk())
        .add(staged.manifest(), file -> staged.directory().resolve(file.name()));
    tree.append(" new");

    work.open(Manifest.parse(staged.manifest().bytes()));

    assertThat(tree.directory.resolve("a/b/copy")).hasContent("old");
    assertThat(tree.directory.resolve("empty/too")).isEmptyDirectory();
  }

  @ParameterizedTest
  @ValueSource(strings = {"region/changes", "region-changes"})
  void aLinkToAFileThatChangesDuringTheSnapshotIsRefused(String linkedAs) throws IOException {
    Tree tree = new Tree(linkedAs);
    WorkingDirectory.Staging staging = open(tree).stage(LEVEL);
    tree.append(" new");

    assertThatThrownBy(staging::finish).hasMessageContaining(linkedAs + " is a link to a file");
  }

  @Test
  void aChangeIsFoundAlthoughTheOriginalIsDeleted() throws IOException {
    Tree tree = new Tree("copy");
    WorkingDirectory.Staging staging = open(tree).stage(LEVEL);
    tree.append(" new");
    Files.delete(tree.directory.resolve("region/changes"));

    assertThatThrownBy(staging::finish).hasMessageContaining("has changed");
  }

  @Test
  void subdirectoriesWaitForTheirLevel() throws IOException {
    WorkingDirectory.Staging staging =
        open(new Tree("copy")).stage(Feature.SNAPSHOT_DIRECTORIES.level() - 1);

    assertThatThrownBy(staging::finish).hasMessageContaining("synod upgrade finalize");
  }

  private WorkingDirectory open(FilePool pool) throws IOException {
    pool.create();
    WorkingDirectory work = new WorkingDirectory(machine, pool);
    work.open(Manifest.NONE);
    return work;
  }

  @Test
  void closingGivesUpWhileTheMachineHangsInItsSnapshot() throws Exception {
    Semaphore entered = new Semaphore(0);
    Semaphore leave = new Semaphore(0);
    machine.rest = () -> {
      entered.release();
      leave.acquireUninterruptibly();
    };
    WorkingDirectory work = open(FilePool.in(store, new UnforcedDisk()));
    FutureTask<WorkingDirectory.Staged> snapshot = new FutureTask<>(work.stage(LEVEL)::finish);
    new Thread(snapshot).start();
    entered.acquire();
    assertThat(work.close(Duration.ZERO)).isFalse();
    assertThat(machine.file).as("still open").isNotNull();
    leave.release();
    snapshot.get();
    assertThat(work.close(Duration.ZERO)).isTrue();
    assertThat(machine.file).isNull();
  }

  @Test
  void aFileThatLeavesThePoolDuringASnapshotIsNoDamage() throws IOException {
    FilePool pool = FilePool.in(store, new UnforcedDisk());
    WorkingDirectory work = open(FilePool.in(store, new ForwardingDisk(new UnforcedDisk()) {
      @Override
      public boolean isSameFile(Path one, Path other) throws IOException {
        boolean same = super.isSameFile(one, other);
        emptied(pool.directory()); // as when the snapshot of a peer arrives
        return same;
      }
    }));
    WorkingDirectory.Staged first = work.stage(LEVEL).finish();
    pool.add(first.manifest(), file -> first.directory().resolve(file.name()));
    assertThat(work.stage(LEVEL).finish().manifest().files()).isEqualTo(first.manifest().files());
  }

  @Test
  void onlyAFileThatTheMachineHadCountsAsDeleted() throws IOException {
    FilePool pool = FilePool.in(store, new UnforcedDisk());
    WorkingDirectory work = open(pool);
    machine.rest = () -> Files.writeString(pool.root().resolve("staging/dump"), "only here");
    List<SnapshotFile> files = work.stage(LEVEL).finish().manifest().files();
    assertThat(work.deletedBytes(files)).isZero();
    Files.delete(machine.file);
    assertThat(work.deletedBytes(files)).isEqualTo("content".length());
  }
}
