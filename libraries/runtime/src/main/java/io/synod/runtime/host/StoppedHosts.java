package io.synod.runtime.host;

import io.synod.api.host.GroupId;
import io.synod.api.model.ClusterId;
import io.synod.api.model.NodeId;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.StorageException;
import io.synod.host.HostRecords;
import io.synod.host.directory.Entries;
import io.synod.host.directory.GroupEntry;
import io.synod.host.directory.HostEntry;
import io.synod.runtime.host.backup.BackupIndex;
import io.synod.runtime.host.backup.ClusterBackup;
import io.synod.runtime.host.backup.Cut;
import io.synod.runtime.host.backup.SavableGroups;
import io.synod.runtime.host.store.StoppedStore;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The data directories of stopped hosts, from which groups are recovered when the master or a group
 * has lost its quorum forever. They become backups, which any cluster can restore. No replica of
 * the master is needed, because each host has its own list of the groups.
 *
 * <p>Get one from {@code HostBuilder.readStopped}. The directories stay locked until it is closed,
 * and only {@link #retire} changes them. All methods block; not for use by several threads at once.
 *
 * <p>It works on copies named {@code synod-copy…}, in the directory for temporary files or beside
 * the originals. If the process is killed, delete them yourself.
 */
public final class StoppedHosts implements AutoCloseable {
  private final GroupConfigs configs;
  private final Function<GroupId, StateMachine> machines;
  private final Map<StoppedStore, HostRecords.Content> hosts = new LinkedHashMap<>();
  /** The latest that any of the hosts knows. */
  private final Entries entries = new Entries();

  StoppedHosts(HostInputs inputs, List<Path> directories) throws StorageException {
    if (directories.isEmpty()) {
      throw new IllegalArgumentException("name the directory of at least one host");
    }
    this.configs = new GroupConfigs(inputs.assembly());
    this.machines = inputs.machines();
    try {
      for (Path directory : directories.stream().map(Path::normalize).distinct().toList()) {
        add(new StoppedStore(inputs.assembly().config(), directory));
      }
    } catch (StorageException | RuntimeException | Error e) {
      close();
      throw e;
    }
  }

  private void add(StoppedStore store) throws StorageException {
    HostRecords.Content records = new HostRecords.Content();
    hosts.put(store, records);
    records.replay(store.own());
    ClusterId id = new ClusterId(records.entries().origin());
    for (Map.Entry<StoppedStore, HostRecords.Content> other : hosts.entrySet()) {
      if (id.contradicts(new ClusterId(other.getValue().entries().origin()))) {
        throw new StorageException(other.getKey().root() + " and " + store.root()
            + " belong to different clusters: leave one of them out");
      }
    }
    entries.merge(records.entries().all());
  }

  /** The name of their cluster. A new cluster needs another one, so that it refuses old hosts. */
  public String cluster() {
    return hosts.keySet().iterator().next().identity().cluster();
  }

  /** The hosts of the cluster whose latest directories are not among these. */
  public List<NodeId> absent() {
    return entries.hosts().stream().filter(host -> hosts.keySet().stream()
        .noneMatch(store -> store.identity().incarnation().number() == host.profile().store()))
        .map(HostEntry::name).toList();
  }

  /** The values that the hosts of the cluster have last given to that label. */
  public Set<String> labels(String key) {
    return entries.hosts().stream().map(host -> host.profile().labels().get(key))
        .filter(Objects::nonNull).collect(Collectors.toCollection(TreeSet::new));
  }

  /** What the master stores for the life of the cluster, such as the server's number of shards. */
  public Map<String, String> constants() {
    return entries.constants();
  }

  /** The names of all groups that one of the hosts knows, sorted; also those without a replica. */
  public List<String> groups() {
    return entries.groups().stream().filter(group -> !group.isMaster())
        .map(group -> group.id().name()).toList();
  }

  /**
   * Reads all replicas of a group, one after the other. One that cannot be read is left out, and
   * is named in the result.
   *
   * @throws IllegalArgumentException unless {@link #groups} has this name
   */
  public SurvivingGroup read(String name) {
    GroupEntry latest = entries.group(name).filter(group -> !group.isMaster()).orElseThrow(
        () -> new IllegalArgumentException("these hosts know no group named " + name));
    List<StoppedCopy> copies = new ArrayList<>();
    // A host that was down may have a copy which the group has replaced. It is better than none.
    hosts.forEach((store, records) -> records.entries().group(name)
        .filter(own -> own.id().equals(latest.id()))
        .ifPresent(own -> own.layout().all().stream()
            .filter(copy -> records.storeOf(copy.number()).isPresent())
            .forEach(copy -> copies.add(new StoppedCopy(store, records, own, copy, configs)))));
    return new SurvivingGroup(latest, copies, () -> Objects.requireNonNull(
        machines.apply(latest.id()), "machines(…) has returned null"));
  }

  /**
   * Writes those of these groups that have data into a new directory, as {@code Host.backupAll}
   * does. The directory appears only when it is complete, so repeat the call after any failure.
   *
   * @param progress gets a line for each group
   * @throws IllegalArgumentException if the directory exists
   */
  public void backupAll(List<SurvivingGroup> groups, Path directory, Consumer<String> progress)
      throws IOException {
    Map<String, SurvivingGroup> byName = new TreeMap<>();
    groups.stream().filter(SurvivingGroup::hasData)
        .forEach(group -> byName.put(group.spec().name(), group));
    BackupIndex index = new BackupIndex(entries.constants(),
        byName.values().stream().map(SurvivingGroup::inIndex).toList(),
        groups.stream().filter(group -> !group.hasData())
            .map(group -> "no replica of " + group.spec().name() + " with data was left").toList());
    new ClusterBackup(new SavableGroups() {
      @Override
      public BackupIndex index() {
        return index;
      }

      /** One at a time, because each needs the memory of a replica. */
      @Override
      public synchronized void save(String group, Optional<Cut.Place> place, OutputStream to)
          throws IOException {
        try (InputStream backup = byName.get(group).backup()) {
          backup.transferTo(to);
        }
      }
    }, directory).write(progress);
  }

  /**
   * Durably keeps hosts from starting with these directories. Call it before a new cluster serves
   * their groups: those that still have a quorum would otherwise exist twice. It may be repeated,
   * and the directories can still be read. Do not call it if you recover only some groups for the
   * same cluster, whose hosts must start again.
   *
   * @return a warning for each directory that cannot be marked, as on a disk that is read-only
   */
  public List<String> retire() {
    List<String> warnings = new ArrayList<>();
    for (StoppedStore store : hosts.keySet()) {
      try {
        store.retire();
      } catch (IOException e) {
        warnings.add(store.root() + " cannot be marked as retired (" + e + "): make sure yourself"
            + " that no host starts with it");
      }
    }
    return warnings;
  }

  /** Deletes the temporary copies, and unlocks the directories. */
  @Override
  public void close() {
    hosts.keySet().forEach(StoppedStore::close);
  }
}
