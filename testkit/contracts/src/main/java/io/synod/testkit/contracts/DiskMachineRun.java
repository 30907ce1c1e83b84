package io.synod.testkit.contracts;

import io.synod.api.format.Feature;
import io.synod.api.model.InstanceId;
import io.synod.api.replication.CommandRejectedException;
import io.synod.api.replication.DiskStateMachine;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.SnapshotContent;
import io.synod.files.FilePool;
import io.synod.files.Manifest;
import io.synod.files.UnforcedDisk;
import io.synod.files.WorkingDirectory;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.FutureTask;

/** A state machine in a directory, with the code by which a node opens it and takes its files. */
final class DiskMachineRun implements AutoCloseable {
  static final String REJECTED = "rejected";

  private static final long FIRST_MILLIS = 1_800_000_000_000L;

  private final DiskStateMachine machine;
  private final FilePool pool;
  private final WorkingDirectory work;
  private Step last = new Step(0, new byte[0]);

  /** A command, whose number gives its position and its time. */
  record Step(int number, byte[] command) {}

  /** A snapshot, whose files are in a pool. */
  record Saved(Step last, Manifest files, FilePool pool, byte[] stream) {}

  /** A snapshot that has begun. */
  interface Saving {
    Saved finish() throws Exception;
  }

  private record At(Step step, StringBuilder events) implements StateMachine.Context {
    @Override
    public InstanceId instance() {
      return InstanceId.of(step.number);
    }

    @Override
    public long timeMillis() {
      return FIRST_MILLIS + step.number;
    }

    @Override
    public int logFormat() {
      return Feature.HIGHEST_LEVEL;
    }

    @Override
    public void emit(byte[] event) {
      events.append(" event ").append(text(event));
    }
  }

  DiskMachineRun(DiskStateMachine machine, Path parent) throws IOException {
    this.machine = machine;
    this.pool = FilePool.in(Files.createTempDirectory(parent, "node"), new UnforcedDisk());
    this.work = new WorkingDirectory(machine, pool);
    pool.create();
    work.open(Manifest.NONE);
  }

  private static String text(byte[] bytes) {
    return bytes == null ? "" : HexFormat.of().formatHex(bytes);
  }

  /** Returns the result and the events of each command. */
  List<String> apply(List<Step> steps, int batch) {
    List<String> results = new ArrayList<>();
    for (Step step : steps) {
      last = step;
      At context = new At(step, new StringBuilder());
      try {
        byte[] result = machine.apply(context, ByteBuffer.wrap(step.command).asReadOnlyBuffer());
        results.add(text(result) + context.events);
      } catch (CommandRejectedException e) {
        results.add(REJECTED);
      }
      if (results.size() % batch == 0 || results.size() == steps.size()) {
        machine.endOfBatch(context);
      }
    }
    return results;
  }

  List<String> answers(List<byte[]> queries) {
    At context = new At(last, new StringBuilder());
    return queries.stream()
        .map(query -> text(machine.query(context, ByteBuffer.wrap(query).asReadOnlyBuffer())))
        .toList();
  }

  Saving save() throws IOException {
    Step at = last;
    SnapshotContent content = machine.snapshot();
    WorkingDirectory.Staging staging = work.stage(Feature.HIGHEST_LEVEL);
    FutureTask<Saved> rest = new FutureTask<>(() -> {
      WorkingDirectory.Staged staged = staging.finish();
      pool.add(staged.manifest(), file -> staged.directory().resolve(file.name()));
      ByteArrayOutputStream stream = new ByteArrayOutputStream();
      content.writeTo(stream);
      return new Saved(at, staged.manifest(), pool, stream.toByteArray());
    });
    return () -> {
      new Thread(rest, "snapshot").start();
      Saved saved = rest.get();
      content.release();
      return saved;
    };
  }

  void restore(Saved saved) throws IOException {
    pool.add(saved.files, file -> saved.pool.directory().resolve(file.hash()));
    work.open(saved.files);
    machine.restore(new ByteArrayInputStream(saved.stream));
    last = saved.last;
  }

  @Override
  public void close() throws IOException {
    work.close();
  }
}
