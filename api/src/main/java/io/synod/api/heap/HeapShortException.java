package io.synod.api.heap;

/** Work was left out, because it might have exhausted the heap. */
public final class HeapShortException extends RuntimeException {
  private static final long serialVersionUID = 1;

  public HeapShortException() {
    super("too little of the heap is free; give the process more memory (-Xmx)");
  }
}
