package io.synod.runtime.host.store;

import io.synod.api.model.InstanceId;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import io.synod.api.storage.StoreIdentity;
import io.synod.files.Disk;
import io.synod.host.HostRecords;
import io.synod.host.journal.Damage;
import io.synod.host.journal.SharedJournal;
import io.synod.host.journal.SharedRecord;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.store.StoreCheck;
import io.synod.runtime.store.StoreContent;
import io.synod.runtime.store.StoreOwners;
import io.synod.storage.file.FileErrorMessages;
import io.synod.storage.file.IdentityFile;
import io.synod.storage.file.JournalInspector;
import io.synod.storage.file.JournalInspector.Damaged;
import io.synod.storage.file.JournalInspector.Entry;
import io.synod.storage.file.JournalInspector.Report;
import io.synod.storage.file.JournalInspector.Visitor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Reads the directory of a stopped host for {@code synod log}, and changes nothing. Blocks. */
public final class HostInspector {
  private final HostDirectory directory;
  private final List<JournalInspector.OtherJournal> others;
  private final Visitor visitor;
  private final List<Damaged> damage = new ArrayList<>();
  private final List<Report> parts = new ArrayList<>();
  private final SortedMap<Long, Replica> replicas = new TreeMap<>();

  /** Finds the snapshot that the first live record of a replica needs, in any order of records. */
  private static final class Replica {
    private final Map<Long, InstanceId> checkpoints = new HashMap<>();
    private long first = Long.MAX_VALUE;
    private long liveFrom;

    InstanceId needed() {
      return checkpoints.getOrDefault(Math.max(first, liveFrom), InstanceId.NONE);
    }
  }

  private HostInspector(Path root, List<JournalInspector.OtherJournal> others, Visitor visitor) {
    this.directory = new HostDirectory(root);
    this.others = others;
    this.visitor = visitor;
  }

  /** Also while a conversion has moved its files. */
  public static boolean isHost(Path root) {
    return StoreOwners.placesOf(root).anyMatch(
        place -> IdentityFile.hasFormat(new HostDirectory(place).identity(), IdentityFile.HOST));
  }

  /**
   * Whether a storage of Synod has written that host, so that {@link #inspect} can read it.
   *
   * @param isOfPlugin tells a store that has Synod's identity file, but the journal of a plugin
   */
  public static boolean hasKnownFiles(Path root, Predicate<Path> isOfPlugin) {
    HostDirectory host = new HostDirectory(root);
    return Stream.of(host.main(), host.cold())
        .anyMatch(journal -> !Files.exists(journal)
            || IdentityFile.owner(journal).isPresent() && !isOfPlugin.test(journal));
  }

  /**
   * Checks both journals, and the files of each replica. The visitor gets the records of the
   * replicas, each with the directory of its replica as the file.
   */
  public static Report inspect(
      Path root, List<JournalInspector.OtherJournal> others, Visitor visitor) throws IOException {
    return new HostInspector(root, others, visitor).report();
  }

  /** The same up to the first damage, through the storage plugin of that configuration. */
  public static StoreCheck.Result check(NodeConfig config, Path root, Visitor visitor) {
    long records = 0;
    int snapshots = 0;
    try (StoppedStore store = new StoppedStore(config, root)) {
      HostRecords.Content own = new HostRecords.Content();
      own.replay(store.own());
      for (Map.Entry<Long, StoreIdentity> each : own.stores().entrySet()) {
        Path place = new HostDirectory(root).replica(each.getKey());
        try (Storage replica = store.replica(each.getKey(), each.getValue())) {
          StoreContent content = StoreContent.read(replica, (position, bytes) ->
              visitor.record(new Entry(position, place, 0, bytes.remaining()), bytes));
          records += content.records();
          snapshots += content.snapshot().isPresent() ? 1 : 0;
        } catch (IOException e) {
          throw new StorageException(place + ": " + ofReplica(e.getMessage()), e);
        }
      }
      return new StoreCheck.Result(records, snapshots, Optional.empty(), false);
    } catch (StorageException e) {
      return new StoreCheck.Result(records, snapshots, Optional.of(e.getMessage()), false);
    }
  }

  /** A storage advises on damage as if it served one node. */
  static String ofReplica(String finding) {
    return String.valueOf(finding).replace(FileErrorMessages.ADVICE, "") + "; start the host, and"
        + " rebuild that replica with 'synod groups move NAME HOST HOST' if its group serves";
  }

  private Report report() throws IOException {
    StoreIdentity host = IdentityFile.read(IdentityFile.HOST, directory.identity());
    journal(directory.cold(), host);
    journal(directory.main(), host);
    if (damage.isEmpty()) {
      requireBothJournals();
    }
    SortedMap<Path, InstanceId> needed = new TreeMap<>();
    if (Files.isDirectory(directory.groups())) {
      Disk.list(directory.groups()).forEach(place -> needed.put(place, InstanceId.NONE));
    }
    replicas.forEach((number, replica) -> needed.put(directory.replica(number), replica.needed()));
    for (Map.Entry<Path, InstanceId> each : needed.entrySet()) {
      Findings findings = new Findings(HostInspector::ofReplica);
      try {
        JournalInspector.inspectSnapshots(each.getKey(), each.getValue(), findings)
            .ifPresent(parts::add);
      } catch (StorageException e) {
        findings.damaged(new Damaged(each.getKey(), 0, e.getMessage()));
      }
    }
    return new Report(host, parts.stream().mapToLong(Report::records).sum(),
        parts.stream().mapToInt(Report::snapshots).sum(), damage.size(),
        damage.stream().findFirst(), parts.stream().anyMatch(Report::tornTail));
  }

  private void journal(Path journal, StoreIdentity host) throws StorageException {
    Findings findings = new Findings(what -> what.replace(FileErrorMessages.ADVICE, Damage.ADVICE));
    try {
      if (!Files.exists(journal)) {
        throw Damage.of(journal + " is missing");
      }
      Report found = JournalInspector.inspect(journal, others, findings);
      parts.add(found);
      if (!found.identity().equals(host)) {
        throw Damage.of(journal + " belongs to another store");
      }
    } catch (StorageException e) {
      findings.damaged(new Damaged(journal, 0, e.getMessage()));
    }
  }

  /** Each journal may be intact, and still too old for the other. */
  private void requireBothJournals() throws StorageException {
    try {
      SharedJournal.check(replay(directory.main()), replay(directory.cold()));
    } catch (StorageException e) {
      new Findings(what -> what).damaged(new Damaged(directory.root(), 0, e.getMessage()));
    }
  }

  private SharedJournal.Replay replay(Path journal) {
    return records -> JournalInspector.inspect(journal, others, new Visitor() {
      @Override
      public void record(Entry entry, ByteBuffer bytes) throws StorageException {
        records.record(entry.position(), bytes);
      }

      @Override
      public void damaged(Damaged place) throws StorageException {
        throw new StorageException(place.what());
      }
    });
  }

  private void owned(long position, SharedRecord record) throws StorageException {
    Replica replica = replicas.computeIfAbsent(record.number(), number -> new Replica());
    switch (record.kind()) {
      case DROPPED -> replica.liveFrom = Math.max(replica.liveFrom, record.position());
      case REMOVED -> replica.liveFrom = Long.MAX_VALUE;
      default -> {
        replica.first = Math.min(replica.first, position);
        if (record.kind() == SharedRecord.Kind.CHECKPOINT) {
          replica.checkpoints.put(position, visitor.needsSnapshot(record.body().duplicate()));
        }
        visitor.record(new Entry(position, directory.replica(record.number()), 0,
            record.body().remaining()), record.body());
      }
    }
  }

  private final class Findings implements Visitor {
    private final UnaryOperator<String> advice;

    Findings(UnaryOperator<String> advice) {
      this.advice = advice;
    }

    @Override
    public void record(Entry entry, ByteBuffer bytes) throws StorageException {
      SharedRecord stored = SharedRecord.decode(bytes);
      boolean isCopy = stored.kind() == SharedRecord.Kind.COPY;
      SharedRecord record = isCopy ? stored.original() : stored;
      if (record.kind().hasOwner() && record.number() != HostStore.OWN) {
        owned(isCopy ? stored.number() : entry.position(), record);
      }
    }

    @Override
    public void damaged(Damaged place) throws StorageException {
      Damaged advised = new Damaged(place.file(), place.offset(), advice.apply(place.what()));
      damage.add(advised);
      visitor.damaged(advised);
    }
  }
}
