package io.synod.api.storage;

import java.io.IOException;
import java.io.OutputStream;

/** A consistent view of the state that can be written while the state changes. */
public interface SnapshotContent {
  /**
   * Writes the whole content. Called once, on a thread of its own; may take long, and may block on
   * the stream. If it throws, the node keeps its log and tries again later with a new view. To
   * weigh an idle state, a host calls it on the thread of the state machine.
   */
  void writeTo(OutputStream out) throws IOException;

  /**
   * Called once on the loop when the view is no longer needed, even if it was not written, unless
   * the node has stopped before. Must return quickly; an exception is logged and has no other
   * effect.
   */
  default void release() {}

  /** These bytes, which must not change any more, and then the other content. */
  static SnapshotContent prefixed(byte[] head, SnapshotContent rest) {
    return new SnapshotContent() {
      @Override
      public void writeTo(OutputStream out) throws IOException {
        out.write(head);
        rest.writeTo(out);
      }

      @Override
      public void release() {
        rest.release();
      }
    };
  }
}
