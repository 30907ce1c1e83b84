package io.synod.runtime.host.backup;

import io.synod.api.model.NodeId;
import io.synod.peers.timing.Durations;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Makes a {@link Cut}: lets all groups hold their transactions, takes their snapshots, and ends the
 * holds. The snapshots count only if no hold had a break; docs/protocol.md has the argument. They
 * are fetched afterwards, so the pause does not depend on the network. Used once.
 */
public final class CutTaker {
  /** So long transactions pause if this host dies. It outlasts the election of a leader. */
  private static final Duration HOLD = Duration.ofNanos(Durations.PATIENCE);
  /** One round of renewals must end within a hold. */
  private static final Duration HOLD_PER_GROUP = Duration.ofNanos(Durations.ROUND_TRIP);
  private static final int MAX_LISTINGS = 20;

  private final long id;
  private final Groups cluster;
  private final Set<String> asked = new TreeSet<>();
  private final Set<String> members = new ConcurrentSkipListSet<>();
  private final Map<String, HoldAnswer> held = new ConcurrentSkipListMap<>();
  private final SortedMap<String, String> rejections = new ConcurrentSkipListMap<>();
  private final SortedMap<String, String> hosts = new ConcurrentSkipListMap<>();
  private final SortedMap<String, String> failures = new TreeMap<>();
  private BackupIndex index;

  /** The running groups. Thread-safe; all methods block. */
  public interface Groups {
    BackupIndex index() throws IOException;

    /** See {@code StateMachine.holdForBackup}. */
    HoldAnswer hold(long cut, String group, Duration time) throws IOException;

    /** Takes a snapshot with all acknowledged commands, and returns the host that keeps it. */
    NodeId keepSnapshot(long cut, String group) throws IOException;

    /** Closes the snapshots of that cut. A host that is not reached does it later by itself. */
    void dropSnapshots(long cut);
  }

  public CutTaker(long id, Groups cluster) {
    this.id = id;
    this.cluster = cluster;
  }

  /** Blocks. {@code threads} must start each task at once. */
  public Cut take(Executor threads) throws IOException {
    index = cluster.index();
    CompletableFuture<Boolean> over = new CompletableFuture<>();
    CompletableFuture<Void> renewals = CompletableFuture.runAsync(() -> renew(over), threads);
    SortedMap<String, String> broken = new TreeMap<>();
    try {
      broken.putAll(holdAll());
      if (broken.isEmpty()) {
        broken.putAll(
            each(members, group -> hosts.put(group, cluster.keepSnapshot(id, group).name())));
      }
    } finally {
      over.complete(true);
      renewals.join(); // a late renewal would begin another hold
      each(held.keySet(), this::release).forEach(broken::putIfAbsent);
    }
    if (!broken.isEmpty()) {
      cluster.dropSnapshots(id);
      hosts.clear();
      members.forEach(group -> failures.put(
          group, broken.getOrDefault(group, "must be saved together with " + broken.firstKey())));
    }
    return new Cut(
        id, new BackupIndex(index.constants(), index.groups(), warnings()), hosts, failures);
  }

  /** Returns the failures. A group that is created meanwhile may have committed with the others. */
  private SortedMap<String, String> holdAll() throws IOException {
    for (int listing = 0; listing < MAX_LISTINGS; listing++) {
      List<String> found = findNewMembers();
      SortedMap<String, String> failed = each(found, this::hold);
      boolean masterAnswers = index.warnings().isEmpty();
      if (found.isEmpty() || !failed.isEmpty() || !masterAnswers) {
        return failed;
      }
      index = cluster.index();
    }
    throw new IOException("groups are created faster than the backup can hold their transactions:"
        + " repeat it when fewer are created");
  }

  /** Asks with a hold of no time, so that the others do not pause for a group without a quorum. */
  private List<String> findNewMembers() {
    List<String> found = index.groups().stream().map(BackupIndex.Group::name)
        .filter(group -> !asked.contains(group)).toList();
    asked.addAll(found);
    failures.putAll(each(found, group -> {
      HoldAnswer answer = cluster.hold(id, group, Duration.ZERO);
      if (answer.kind() == HoldAnswer.Kind.APPLIED) {
        members.add(group);
      } else if (answer.kind() == HoldAnswer.Kind.REJECTED) {
        rejections.put(group, answer.text());
      }
    }));
    return found.stream().filter(members::contains).toList();
  }

  private void hold(String group) throws IOException {
    HoldAnswer answer = cluster.hold(id, group, holdTime());
    if (answer.kind() != HoldAnswer.Kind.APPLIED) {
      throw new IOException("it does not hold its transactions: " + answer.text());
    }
    held.put(group, answer);
  }

  private Duration holdTime() {
    return HOLD.plus(HOLD_PER_GROUP.multipliedBy(members.size()));
  }

  /** A renewal may fail: the release shows whether that has done harm. */
  private void renew(CompletableFuture<Boolean> over) {
    while (!over.copy().completeOnTimeout(false, Durations.WATCH, TimeUnit.NANOSECONDS).join()) {
      each(held.keySet(), group -> cluster.hold(id, group, holdTime()));
    }
  }

  private void release(String group) throws IOException {
    if (!cluster.hold(id, group, Duration.ZERO).equals(held.get(group))) {
      throw new IOException("its transactions went on before all snapshots were written, because it"
          + " has not heard of the backup for " + holdTime().toSeconds() + " s");
    }
  }

  private List<String> warnings() {
    List<String> all = new ArrayList<>(index.warnings());
    if (!rejections.isEmpty()) {
      all.add("the backup may contain only a part of a transaction, because " + rejections.size()
          + " of the groups could not hold theirs, such as " + rejections.firstKey() + " ("
          + rejections.get(rejections.firstKey()) + "). Start all hosts with the new releases of"
          + " Synod and the application, run 'synod upgrade finalize', and repeat the backup");
    }
    return all;
  }

  private static SortedMap<String, String> each(Collection<String> groups, EachGroup.Step step) {
    return EachGroup.run(List.copyOf(groups), "asked", line -> {}, step);
  }
}
