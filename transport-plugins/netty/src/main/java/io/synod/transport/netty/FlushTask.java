package io.synod.transport.netty;

import java.util.List;

/** All messages that the node's loop sends in one turn, as one task of the event loop. */
final class FlushTask implements Runnable {
  private final PeerConnection[] lines;
  private final FrameBatch[] batches;

  FlushTask(List<PeerQueue> dirty) {
    lines = new PeerConnection[dirty.size()];
    batches = new FrameBatch[dirty.size()];
    for (int i = 0; i < lines.length; i++) {
      lines[i] = dirty.get(i).line();
      batches[i] = dirty.get(i).take();
    }
  }

  @Override
  public void run() {
    for (int i = 0; i < lines.length; i++) {
      if (batches[i].size() > 0) {
        lines[i].write(batches[i]);
      }
    }
  }

  /** As {@link PeerConnection#writeDirectly}. Unless it returns true, the task must run next. */
  boolean writeDirectly() {
    boolean all = true;
    for (int i = 0; i < lines.length; i++) {
      lines[i].writeDirectly(batches[i]);
      all &= batches[i].size() == 0;
    }
    return all;
  }

  /** Must be called if there is no event loop any more to run the task. */
  void release() {
    for (FrameBatch batch : batches) {
      batch.release();
    }
  }
}
