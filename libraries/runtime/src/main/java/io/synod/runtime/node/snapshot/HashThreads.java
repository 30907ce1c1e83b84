package io.synod.runtime.node.snapshot;

import io.synod.api.storage.SnapshotContent;
import io.synod.serving.LoopTask;
import io.synod.serving.snapshot.SnapshotWorkers;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Hashes views of the state, each on a thread of its own, and posts the results to the loop. */
final class HashThreads {
  private final String name;
  private final Consumer<LoopTask> poster;
  private final Set<Thread> running = ConcurrentHashMap.newKeySet();

  HashThreads(String name, Consumer<LoopTask> poster) {
    this.name = name;
    this.poster = poster;
  }

  void hash(SnapshotContent content, Consumer<String> then, Consumer<Throwable> failed) {
    Thread thread = new Thread(() -> {
      LoopTask outcome = SnapshotWorkers.hashed(content, then, failed);
      running.remove(Thread.currentThread());
      poster.accept(outcome);
    }, name);
    thread.setDaemon(true);
    running.add(thread);
    thread.start();
  }

  /** Interrupts the user's code, and does not wait for it: it holds nothing of the store. */
  void close() {
    running.forEach(Thread::interrupt);
  }
}
