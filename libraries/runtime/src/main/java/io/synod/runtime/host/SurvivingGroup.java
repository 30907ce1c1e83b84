package io.synod.runtime.host;

import io.synod.api.format.Feature;
import io.synod.api.host.GroupSpec;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.Vote;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.StorageException;
import io.synod.host.directory.Copy;
import io.synod.host.directory.GroupEntry;
import io.synod.host.directory.PlacementWish;
import io.synod.host.directory.Shape;
import io.synod.node.Survivors;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.config.RuntimeSettings;
import io.synod.runtime.host.backup.BackupIndex;
import io.synod.runtime.host.store.StoppedStore;
import io.synod.runtime.node.GroupBackup;
import io.synod.runtime.node.Partition;
import io.synod.runtime.node.backup.StoppedReplica;
import io.synod.runtime.node.backup.StoredHeader;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * What {@link StoppedHosts} have of one group: the longest decided log, followed by the commands
 * for which one of them has voted, whether a client got an answer or not. Votes at passive
 * acceptors are not read. A state that differed from that of a majority is used only with {@code
 * synod.recover.outvoted}. Not for use by several threads at once.
 */
public final class SurvivingGroup {
  private final GroupEntry group;
  private final Supplier<StateMachine> machines;
  private final Map<Survivors.Store, StoppedCopy> read = new LinkedHashMap<>();
  private final Set<StoppedCopy> outvoted = new HashSet<>();
  private final List<String> problems = new ArrayList<>();
  private final Survivors survivors;
  private final Result result;

  /** The votes that count as decided, and whether nothing is lost with them. */
  private record Result(List<Vote> votes, boolean complete) {}

  SurvivingGroup(GroupEntry group, List<StoppedCopy> copies, Supplier<StateMachine> machines) {
    this.group = group;
    this.machines = machines;
    copies.forEach(this::read);
    this.survivors = new Survivors(read.keySet().stream()
        .sorted(Comparator.comparing(store -> outvoted.contains(read.get(store)))).toList());
    this.result = survivors.furthest().map(read::get).flatMap(this::withVotes)
        .orElse(new Result(List.of(), false));
  }

  private void read(StoppedCopy copy) {
    try (StoppedReplica replica = copy.open(machines.get())) {
      Survivors.Store store = replica.state().store();
      if (replica.state().isOutvoted()) {
        outvoted.add(copy);
        if (!copy.config().get(RuntimeSettings.RECOVER_OUTVOTED)) {
          store = store.withoutState();
          problems.add("its state in " + copy.store().root() + ", as of instance "
              + store.content().decided() + ", differed from that of a majority and is left out."
              + " To use it if it has the longest log, set "
              + RuntimeSettings.RECOVER_OUTVOTED.key() + "=true");
        }
      }
      read.put(store, copy);
    } catch (StorageException | RuntimeException e) {
      problems.add("its replica in " + copy.store().root() + " cannot be read: "
          + StoppedStore.withoutAdvice(e));
    }
  }

  /** No replica has applied the votes yet, so one may be a command that none can apply. */
  private Optional<Result> withVotes(StoppedCopy furthest) {
    try (StoppedReplica replica = furthest.open(machines.get())) {
      List<Vote> votes = survivors.votes();
      boolean complete = replica.haveAllChosen(survivors)
          && read.values().stream().noneMatch(copy -> copy.records().isOldCopy())
          && (!group.usesMaster() || missing().isEmpty());
      replica.state().replay(votes);
      return Optional.of(new Result(votes, complete));
    } catch (StorageException | RuntimeException e) {
      problems.add("the votes after instance " + survivors.decided() + " are left out: "
          + StoppedStore.withoutAdvice(e));
      return Optional.empty();
    }
  }

  /** Its name, its variant and its number of copies; not its hosts or passive acceptors. */
  public GroupSpec spec() {
    Shape shape = group.shape();
    return GroupSpec.named(group.id().name()).variant(shape.label()).copies(shape.roles().size());
  }

  BackupIndex.Group inIndex() {
    return new BackupIndex.Group(group.id().name(), group.shape(), 0,
        PlacementWish.of(group, Feature.HOSTS.level())); // the level of stopped hosts is not known
  }

  /** The hosts whose copies were read. */
  public List<NodeId> found() {
    return read.values().stream().map(one -> one.copy().host()).distinct().sorted().toList();
  }

  /** The hosts whose copies are not there, or cannot be read. */
  public List<NodeId> missing() {
    return group.layout().all().stream()
        .filter(copy -> read.values().stream().map(StoppedCopy::copy).noneMatch(copy::equals))
        .map(Copy::host).distinct().sorted().toList();
  }

  /** One sentence for each copy, or other part of the data, that is there but cannot be used. */
  public List<String> problems() {
    return List.copyOf(problems);
  }

  /** Whether there is a {@link #backup}. An auxiliary alone has no data. */
  public boolean hasData() {
    return InstanceId.NONE.before(decided()) || votes() > 0;
  }

  /**
   * Whether the backup certainly has every acknowledged command, provided that each directory is
   * the latest one of its host. Otherwise commands after {@link #decided} may be lost.
   */
  public boolean isComplete() {
    return result.complete();
  }

  /** Up to this instance the backup has the whole log. */
  public InstanceId decided() {
    return survivors.decided();
  }

  /** The number of later instances that are taken from votes. */
  public int votes() {
    return result.votes().size();
  }

  /**
   * The data in the format of {@code Node.backup}. Blocks. Close the stream before you call this
   * again, and before you close the hosts.
   *
   * @throws IllegalStateException unless it {@linkplain #hasData has data}
   */
  public InputStream backup() throws IOException {
    if (!hasData()) {
      throw new IllegalStateException("no replica of " + group.id().name() + " with data is left");
    }
    StoppedCopy furthest = read.get(survivors.furthest().orElseThrow());
    NodeConfig config = furthest.config();
    String variant = GroupBackup.fits(config) ? group.shape().label() : "";
    StateMachine machine = machines.get();
    String part = machine instanceof Partition partition ? partition.part() : "";
    StoppedReplica replica = furthest.open(machine);
    try {
      return replica.backup(
          result.votes(), last -> new StoredHeader(config.cluster(), last, variant, part));
    } catch (IOException | RuntimeException | Error e) {
      replica.close();
      throw e;
    }
  }
}
