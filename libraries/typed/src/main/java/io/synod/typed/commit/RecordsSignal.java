package io.synod.typed.commit;

import java.util.concurrent.CompletableFuture;

/** Tells a finisher when its replica has records, so that idle groups cost it no time. */
public final class RecordsSignal {
  private volatile CompletableFuture<Void> present = new CompletableFuture<>();

  /** On the state machine's thread, often. */
  public void lookAt(Transactions.In state) {
    boolean any = !Ledger.of(state).entries().isEmpty();
    if (any && !present.isDone()) {
      present.complete(null);
    } else if (!any && present.isDone()) {
      present = new CompletableFuture<>();
    }
  }

  /** Any thread. The task may run on the state machine's thread. */
  void whenPresent(Runnable task) {
    present.thenRun(task);
  }
}
