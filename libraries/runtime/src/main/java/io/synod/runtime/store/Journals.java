package io.synod.runtime.store;

import io.synod.api.storage.Journal;
import io.synod.api.storage.StorageException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** For programs that write a journal and may wait for the disk. */
public final class Journals {

  private Journals() {}

  /** Blocks until all records are durable. */
  public static void force(Journal journal) throws StorageException {
    CompletableFuture<Void> forced = new CompletableFuture<>();
    journal.sync(new Journal.SyncListener() {
      @Override
      public void durable(long position) {
        forced.complete(null);
      }

      @Override
      public void failed(StorageException cause) {
        forced.completeExceptionally(cause);
      }
    });
    try {
      forced.join();
    } catch (CompletionException e) {
      throw new StorageException(
          "the new store could not be fsynced: " + e.getCause().getMessage(), e.getCause());
    }
  }
}
