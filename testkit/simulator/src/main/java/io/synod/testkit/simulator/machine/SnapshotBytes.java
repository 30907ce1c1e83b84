package io.synod.testkit.simulator.machine;

import io.synod.api.replication.StateMachine;
import io.synod.api.storage.SnapshotContent;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Writes a machine's snapshot to an array immediately. */
public final class SnapshotBytes {
  private SnapshotBytes() {}

  public static byte[] of(StateMachine machine) {
    return written(machine.snapshot());
  }

  /** What {@code synod verify} compares. A typed state needs no context for it. */
  public static byte[] ofTyped(StateMachine machine) {
    return written(machine.logicalState(null).orElseThrow().content());
  }

  public static byte[] written(SnapshotContent content) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try {
      content.writeTo(out);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      content.release();
    }
    return out.toByteArray();
  }
}
