package io.synod.replication.apply;

import io.synod.api.model.InstanceId;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.SnapshotContent;
import io.synod.api.storage.StorageException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/**
 * Calls user code, and describes its exceptions in one sentence for callers, the status and the
 * log.
 */
public final class UserCode {
  private static final int MAX_CHARACTERS = 400;

  private UserCode() {}

  /**
   * Says which call threw what, and where. If the exception itself throws when it is asked, only
   * its class is named.
   *
   * @param call such as {@code "query()"}
   */
  public static String threw(String call, Throwable thrown) {
    try {
      String what = thrown.toString();
      if (what.length() > MAX_CHARACTERS) {
        what = what.substring(0, MAX_CHARACTERS) + "...";
      }
      StackTraceElement[] stack = thrown.getStackTrace();
      return call + " threw " + what + (stack.length == 0 ? "" : " at " + stack[0]);
    } catch (Throwable e) {
      return call + " threw " + thrown.getClass().getName();
    }
  }

  /** The bytes for the log: never more than those of the command, whose size was checked. */
  public static byte[] admit(StateMachine machine, byte[] command) {
    try {
      byte[] admitted = machine.admit(command);
      return admitted == null || admitted.length > command.length ? command : admitted;
    } catch (Throwable e) { // apply() gets the same bytes, and reports what is wrong with them
      return command;
    }
  }

  public static boolean freesSpace(StateMachine machine, byte[] command) {
    try {
      return machine.freesSpace(command);
    } catch (Throwable e) { // the command is refused like any other one
      return false;
    }
  }

  /** The buffer does not change. */
  public static boolean freesSpace(StateMachine machine, ByteBuffer command) {
    byte[] bytes = new byte[command.remaining()];
    command.duplicate().get(bytes);
    return freesSpace(machine, bytes);
  }

  static void applyNote(StateMachine machine, ByteBuffer note, InstanceId instance) {
    try {
      machine.applyNote(note);
    } catch (Throwable e) { // errors too, because the state is then unknown
      throw new IllegalStateException("this replica stops in instance " + instance + ": "
          + threw("applyNote()", e), e);
    }
  }

  static void endOfBatch(StateMachine machine, StateMachine.Context context) {
    try {
      machine.endOfBatch(context);
    } catch (Throwable e) { // errors too, because the state is then unknown
      throw new IllegalStateException("this replica stops in instance " + context.instance() + ": "
          + threw("endOfBatch()", e) + ". Its snapshot and its log are kept: remove the cause, such"
          + " as a full disk, and start the node again", e);
    }
  }

  static SnapshotContent snapshot(StateMachine machine) {
    SnapshotContent content = machine.snapshot();
    if (content == null) {
      throw new IllegalStateException("snapshot() returned null, no view of the state");
    }
    return content;
  }

  /** Every exception stops the replica, because its state is then unknown. */
  static void restore(StateMachine machine, InputStream snapshot, InstanceId last)
      throws IOException {
    try {
      machine.restore(snapshot);
    } catch (StorageException e) {
      throw e;
    } catch (Throwable e) { // errors too, because the message says what to do
      throw new IllegalStateException("this replica stops, because the state machine cannot restore"
          + " the snapshot up to instance " + last + ": " + threw("restore()", e) + ". The"
          + " snapshot and the log are kept: correct restore() and start the node again", e);
    }
  }
}
