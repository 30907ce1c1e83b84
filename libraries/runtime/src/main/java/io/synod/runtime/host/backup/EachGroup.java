package io.synod.runtime.host.backup;

import io.synod.api.storage.StorageException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Does the same with many groups, a few at a time. A group that fails does not stop the others. */
public final class EachGroup {
  /** Hides the waits for disks and elections, and leaves the hosts room for their clients. */
  private static final int AT_ONCE = 4;
  private static final int NAMED_FAILURES = 5;

  private final String done;
  private final Consumer<String> progress;
  private final SortedMap<String, String> failures = new ConcurrentSkipListMap<>();
  private int finished;

  /** The work for one group. */
  public interface Step {
    void run(String group) throws IOException;
  }

  private EachGroup(String done, Consumer<String> progress) {
    this.done = done;
    this.progress = progress;
  }

  /**
   * Blocks, and returns the reason for each group that has failed.
   *
   * @param done what a group is after the step, such as "saved"
   * @param progress gets a line for each group, from one thread at a time
   */
  public static SortedMap<String, String> run(
      Collection<String> groups, String done, Consumer<String> progress, Step step) {
    EachGroup each = new EachGroup(done, progress);
    ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE, task -> {
      Thread thread = new Thread(task, "synod-each-group");
      thread.setDaemon(true);
      return thread;
    });
    try {
      CompletableFuture.allOf(groups.stream().map(group ->
          CompletableFuture.runAsync(() -> each.attempt(group, step, groups.size()), threads))
          .toArray(CompletableFuture<?>[]::new)).join();
      return each.failures;
    } finally {
      threads.shutdown();
    }
  }

  private void attempt(String group, Step step, int count) {
    try {
      step.run(group);
    } catch (IOException e) {
      failures.put(group, Blocking.reason(e));
    }
    synchronized (this) {
      finished++;
      progress.accept(finished + " of " + count + ": " + group
          + (failures.containsKey(group) ? " has failed" : " is " + done));
    }
  }

  /** Throws the first few of these failures with the next step, if there are any. */
  public static void refuse(SortedMap<String, String> failures, String next)
      throws StorageException {
    if (!failures.isEmpty()) {
      Map<String, List<String>> byReason = new LinkedHashMap<>();
      failures.forEach((group, why) -> byReason
          .computeIfAbsent(why.replace(group + " cannot", ""), first -> new ArrayList<>())
          .add(group));
      throw new StorageException(first(byReason.values().stream()
          .map(groups -> first(groups, ", ") + ": " + failures.get(groups.get(0))).toList(), "; ")
          + ". " + next);
    }
  }

  private static String first(List<String> texts, String separator) {
    int more = texts.size() - NAMED_FAILURES;
    return texts.stream().limit(NAMED_FAILURES).collect(Collectors.joining(separator))
        + (more > 0 ? separator + "and " + more + " more" : "");
  }
}
