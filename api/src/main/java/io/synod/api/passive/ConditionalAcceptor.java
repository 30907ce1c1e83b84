package io.synod.api.passive;

import io.synod.api.model.ClusterId;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.passive.ConditionalStore.VersionedValue;
import io.synod.api.plugin.Plugins.PassiveClient;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.StorageException;
import io.synod.api.transport.MessageCodec;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One process's connection to an acceptor in a {@link ConditionalStore} (Lampson's acceptor over
 * compare-and-swap). Promise, adopted and active era, {@code decidedBelow} and votes are one value.
 * A step is one conditional write, which also shows that no other process has written since. Only
 * if another one has, the process reads the value, and applies the step to it.
 *
 * <p>Each opening has a number in the value. So writes of earlier openings, which may still be on
 * their way, have no effect, and an earlier run of the process notices that it is over.
 */
public final class ConditionalAcceptor implements PassiveAcceptorStore {
  private static final String NAME = "acceptor";
  /** Each failed attempt is a successful write of another process. */
  private static final int ATTEMPTS = 200;

  private final ConditionalStore store;
  private final NodeId self;
  private final MessageCodec codec;
  private final ProcessNote note;
  private AcceptorValue value;
  private String version;
  private long opening;

  private ConditionalAcceptor(ConditionalStore store, NodeId self, MessageCodec codec) {
    this.store = store;
    this.self = self;
    this.codec = codec;
    this.note = new ConditionalNote(store, self);
  }

  /**
   * Tests the conditional writes of the store, and opens the acceptor; creates it if there is none.
   * Closes the store if that fails, or when the acceptor is closed. One connection cannot race
   * writes, so only {@link ConditionalStorePlugin} finds a store that is not atomic.
   *
   * @throws StorageException if the store ignores conditions or cannot be reached, or if the
   *     acceptor belongs to another cluster or member
   */
  public static PassiveAcceptorStore open(
      ConditionalStore store, PassiveClient use, MessageCodec codec) throws StorageException {
    return open(store, use, codec, () -> { });
  }

  /** A further test of the store, which throws if the store must not be used. */
  interface Check {
    void run() throws StorageException;
  }

  static PassiveAcceptorStore open(ConditionalStore store, PassiveClient use, MessageCodec codec,
      Check further) throws StorageException {
    ConditionalAcceptor acceptor = new ConditionalAcceptor(store, use.process(), codec);
    try {
      ConditionalWriteCheck.run(store, use);
      further.run();
      acceptor.begin(use);
      return acceptor;
    } catch (StorageException | RuntimeException e) {
      store.close();
      throw e;
    }
  }

  private void begin(PassiveClient use) throws StorageException {
    if (!read()) {
      AcceptorValue first =
          AcceptorValue.empty(use.cluster(), use.member(), use.newIncarnation()).opened(self);
      Optional<String> created = store.create(NAME, encoded(first));
      if (created.isPresent()) {
        accept(first, created.get());
        opening = first.openingsOf(self);
        return;
      }
      read(); // another process was faster, or this was the second attempt of a slow request
    }
    if (value == null) {
      throw failure("was deleted while this process opened it");
    } else if (!value.cluster().equals(use.cluster()) || !value.member().equals(use.member())) {
      throw failure("is the acceptor " + value.member() + " of cluster '" + value.cluster()
          + "', not " + use.member() + " of cluster '" + use.cluster()
          + "': give each acceptor a place of its own");
    }
    opening = write(before -> before.opened(self)).openingsOf(self);
  }

  /** What remains for votes; an eighth is for configurations, promises and changes of members. */
  static long voteBytes(long maxBytes) {
    return maxBytes / 8 * 7;
  }

  @Override
  public long room(InstanceId durablePrefix) {
    return voteBytes(store.maxBytes()) - value.voteBytes(durablePrefix);
  }

  @Override
  public Incarnation incarnation() {
    return value.incarnation();
  }

  @Override
  public List<DurableRecord> own() {
    return value.content().records();
  }

  @Override
  public Optional<ClusterId> claim(ClusterId cluster) throws StorageException {
    if (cluster.isKnown()
        && store.create(StoredClusterId.NAME, StoredClusterId.encode(cluster)).isPresent()) {
      return Optional.of(cluster);
    }
    return Optional.of(
        StoredClusterId.decode(store.read(StoredClusterId.NAME).map(VersionedValue::bytes)));
  }

  @Override
  public Optional<ProcessNote> note() {
    return Optional.of(note);
  }

  @Override
  public MergedBlocks writeThenRead(BlockUpdate update) throws StorageException {
    if (update.records().isEmpty()) {
      if (!read()) {
        throw failure("was deleted");
      }
      checkOpening();
    } else {
      write(before -> {
        checkOpening();
        return before.after(update, self);
      });
    }
    return view(update);
  }

  private MergedBlocks view(BlockUpdate update) {
    MergedBlocks all = value.content().merged();
    boolean votes = update.votesFrom().isPresent();
    return new MergedBlocks(
        all.promised(), all.adopted(), all.active(), all.firstVote(), all.decidedBelow(),
        votes ? all.configurations() : Map.of(),
        votes ? all.votes().stream()
            .filter(vote -> !vote.instance().before(update.votesFrom().get())).toList()
            : List.of());
  }

  /** What a write makes of the current value. */
  private interface Step {
    AcceptorValue after(AcceptorValue before) throws StorageException;
  }

  private AcceptorValue write(Step step) throws StorageException {
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      AcceptorValue next = step.after(value);
      Optional<String> written = store.replace(NAME, version, encoded(next));
      if (written.isPresent()) {
        accept(next, written.get());
        return next;
      } else if (!read()) {
        throw failure("was deleted");
      }
    }
    throw failure("was changed by other processes " + ATTEMPTS + " times in a row");
  }

  private void accept(AcceptorValue now, String as) {
    value = now;
    version = as;
  }

  /** Reads the current value; returns false if there is none. */
  private boolean read() throws StorageException {
    Optional<VersionedValue> found = store.read(NAME);
    if (found.isPresent()) {
      try {
        accept(AcceptorValue.decode(found.get().bytes(), codec), found.get().version());
      } catch (IOException e) {
        throw new StorageException("the value at " + store.place() + " cannot be used: "
            + e.getMessage() + "; if it was lost, give another place the vote with 'members"
            + " replace'", e);
      }
    }
    return found.isPresent();
  }

  private void checkOpening() throws StorageException {
    if (value.openingsOf(self) != opening) {
      throw failure("has been opened by another run of " + self + " (opening "
          + value.openingsOf(self) + ", this is " + opening
          + "): this earlier run does not write any more");
    }
  }

  private byte[] encoded(AcceptorValue next) throws StorageException {
    byte[] bytes = next.encode(codec);
    if (bytes.length > store.maxBytes()) {
      throw failure("cannot hold the " + bytes.length + " bytes of the undecided commands: its"
          + " limit is " + store.maxBytes() + " bytes");
    }
    return bytes;
  }

  private StorageException failure(String what) {
    return new StorageException("the acceptor at " + store.place() + " " + what);
  }

  @Override
  public void close() {
    store.close();
  }
}
