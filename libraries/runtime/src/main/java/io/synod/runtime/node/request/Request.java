package io.synod.runtime.node.request;

import io.synod.serving.LoopTask;

/**
 * A caller's request that the loop has taken and not answered yet. Linked into the list of waiting
 * requests, so that all of them are answered when the node ends. Loop thread only.
 */
public abstract class Request implements LoopTask {
  private Request before;
  private Request after;

  /** Answers the caller because the node ends before the real answer is known. */
  abstract void giveUp();

  /** All waiting requests, in order. */
  public static final class Waiting {
    private final Request ends = new Request() {
      @Override
      void giveUp() {
        throw new IllegalStateException("not a request");
      }

      @Override
      public void run() {
        throw new IllegalStateException("not a request");
      }
    };

    Waiting() {
      ends.before = ends;
      ends.after = ends;
    }

    void add(Request request) {
      request.before = ends.before;
      request.after = ends;
      ends.before.after = request;
      ends.before = request;
    }

    void remove(Request request) {
      request.before.after = request.after;
      request.after.before = request.before;
      request.before = null;
      request.after = null;
    }

    public boolean isEmpty() {
      return ends.after == ends;
    }

    public void giveUpAll() {
      while (!isEmpty()) {
        Request next = ends.after;
        remove(next);
        next.giveUp();
      }
    }
  }
}
