package io.synod.runtime.node.monitor;

import io.synod.api.storage.Storage;
import io.synod.files.StoreGuard;

/** Gives the {@link StoreGuard} of a store its thread. */
public final class StoreWatch {
  private StoreWatch() {}

  /** Ends when the store is closed. Does nothing for a storage without a guard. */
  public static void start(Storage storage) {
    StoreGuard.of(storage).ifPresent(guard -> {
      guard.start();
      Thread thread = new Thread(() -> run(guard), "synod-" + storage.identity().node() + "-guard");
      thread.setDaemon(true);
      thread.start();
    });
  }

  private static void run(StoreGuard guard) {
    try {
      while (guard.awaitTurn()) {
        guard.check();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
