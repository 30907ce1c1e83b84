package io.synod.server.kv;

import io.synod.api.plugin.Settings;
import io.synod.api.replication.Limits;
import io.synod.api.replication.LogicalState;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.SnapshotContent;
import io.synod.api.storage.StorageException;
import io.synod.runtime.node.BackupHeader;
import io.synod.runtime.node.Partition;
import io.synod.server.ServerSettings;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The key-value store as a replicated state machine. {@link KvCodec} encodes commands and queries.
 * Every result is a RESP2 reply, also an error, so that no client can stop a replica; the result of
 * a {@link CommandBatch} contains several replies. The log's {@link Limits} limit the size of
 * replies and of all data. Time is the log's time, also for queries. All methods run on one
 * thread, but another thread writes the content of snapshots.
 */
public sealed class KeyValueMachine implements StateMachine, Partition permits KeyValuesOnDisk {
  private static final int LARGE_PART_OF_HEAP = 8;

  private KeyValueStore store = new KeyValueStore();
  private IdempotencyTable once = new IdempotencyTable();
  private CommandRunner runner = new CommandRunner(store, once);
  private Optional<KeyRange> range = Optional.empty();
  private boolean restored;

  /** The machine that these settings choose. */
  public static KeyValueMachine of(Settings settings) {
    return ServerSettings.isOnDisk(settings) ? new KeyValuesOnDisk() : new KeyValueMachine();
  }

  /** The same for a group that may be a shard. */
  public static KeyValueMachine of(Settings settings, Optional<KeyRange> range) {
    KeyValueMachine machine = of(settings);
    machine.range = range;
    return machine;
  }

  @Override
  public String part() {
    return range.map(KeyRange::name).orElse("");
  }

  @Override
  public void requireOwn(BackupHeader backup) throws StorageException {
    Optional<String> refusal = range.flatMap(own -> own.refusal(backup, each -> {
      store.entries().forEach((key, entry) -> each.accept(key.content()));
      store.leases().grants().keySet()
          .forEach(resource -> LeaseCommands.key(resource).ifPresent(each));
    }));
    if (refusal.isPresent()) {
      throw new StorageException(refusal.get());
    }
  }

  @Override
  public byte[] apply(Context context, ByteBuffer command) {
    store.leases().raiseTokens(context.tokenFloor());
    return runner.apply(
        context.timeMillis(), context.limits(), context.logFormat(), command);
  }

  @Override
  public boolean freesSpace(byte[] command) {
    return Deletions.addsNothing(command);
  }

  @Override
  public Optional<byte[]> note(Cluster cluster) {
    return new Expiry(store, once).note(cluster);
  }

  @Override
  public void applyNote(ByteBuffer note) {
    new Expiry(store, once).applyNote(note);
  }

  @Override
  public byte[] query(ByteBuffer query) {
    return runner.query(Limits.DEFAULT, query);
  }

  @Override
  public byte[] query(Context context, ByteBuffer query) {
    store.reach(context.timeMillis(), context.nowMillis());
    return runner.query(context.limits(), query);
  }

  @Override
  public OptionalLong nextDeadlineMillis(long timeMillis) {
    return store.nextDeadline(timeMillis);
  }

  /**
   * A hash of all keys, values and deadlines and of the table of ONCE. It is equal on replicas that
   * applied the same commands, whatever the order of their maps. Reads the whole state.
   */
  public long digest() {
    return Digest.of(store, once);
  }

  @Override
  public SnapshotContent snapshot() {
    return new KeyValueSnapshot(store, once);
  }

  @Override
  public Optional<LogicalState> logicalState(Context context) {
    return Optional.of(new LogicalState(LogicalContent.VERSION,
        new LogicalContent(
            new KeyValueSnapshot(store, once), store.entries().view(), context.timeMillis())));
  }

  @Override
  public Optional<InputStream> openState(Context context) {
    return Optional.of(new KeyStream(store.entries().view(), context.timeMillis()));
  }

  @Override
  public void restore(InputStream snapshot) throws IOException {
    if (store.bytes() > Runtime.getRuntime().maxMemory() / LARGE_PART_OF_HEAP) {
      // The heap may not hold both states. If the snapshot is damaged, the replica stops anyway.
      use(new KeyValueStore(), new IdempotencyTable());
    }
    readInto(new KeyValueStore(), snapshot);
  }

  final void readInto(KeyValueStore newStore, InputStream snapshot) throws IOException {
    KeyValueSnapshotReader reader = new KeyValueSnapshotReader(snapshot, newStore);
    reader.readAll();
    use(reader.store(), reader.once());
    restored = true;
  }

  /**
   * Whether what it has applied is the data of a key-value server; empty if nothing shows that. It
   * answers any other command with an error, so the replay of a foreign log does not fail.
   */
  public Optional<Boolean> recognizesItsLog() {
    return restored || runner.recognized() != 0
        ? Optional.of(restored || runner.recognized() > 0) : Optional.empty();
  }

  final KeyValueStore store() {
    return store;
  }

  final IdempotencyTable once() {
    return once;
  }

  final void use(KeyValueStore newStore, IdempotencyTable newOnce) {
    store = newStore;
    once = newOnce;
    runner = new CommandRunner(store, once);
  }
}
