package io.synod.storage.jdbc;

import io.synod.api.model.Ballot;
import io.synod.api.model.ClusterId;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.passive.AcceptorSummary;
import io.synod.api.passive.BlockUpdate;
import io.synod.api.passive.MergedBlocks;
import io.synod.api.passive.PassiveAcceptorStore;
import io.synod.api.passive.ProcessNote;
import io.synod.api.plugin.Plugins.PassiveClient;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.StorageException;
import io.synod.api.transport.MessageCodec;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One process' connection to an acceptor in a database (Lampson, handout 18: an acceptor over
 * compare-and-swap). All processes write to the same rows.
 *
 * <p>A step is one transaction. Its first statement updates the acceptor's row, on the condition
 * that the row does not hold a promise above the step's ballot. If it does, no vote, promise or 1c
 * of the step is written, and the promise that is read shows the refusal. Facts that are true in
 * any ballot (an active era, a decided prefix, the first store of a process) are written in any
 * case. A vote never replaces a vote of a higher ballot.
 *
 * <p>Why this is safe with any number of proposers at READ COMMITTED: an UPDATE locks the row until
 * its transaction ends. An UPDATE that waited for the lock evaluates its condition again, on the
 * row as it was committed. So of two transactions that write, the second one begins after the
 * commit of the first: its condition sees the promise of the first, and each later statement sees
 * everything that the first one wrote. A transaction reads after it has written. If the database
 * isolates more strictly, one of the two fails instead, and a step that failed is not answered. A
 * process that reads votes locks the row as well, so that votes and row are consistent. A process
 * that reads only the row locks nothing, and what it sees was true when it was read.
 *
 * <p>Each opening has a number. It is checked before each commit, under the lock, so that a step of
 * an earlier opening is undone if a later opening has begun.
 */
final class JdbcStore implements PassiveAcceptorStore {
  private final DatabaseSession session;
  private final NodeId self;
  private final MessageCodec codec;
  private final SchemaSetup.Opened opened;

  private JdbcStore(
      DatabaseSession session, NodeId self, MessageCodec codec, SchemaSetup.Opened opened) {
    this.session = session;
    this.self = self;
    this.codec = codec;
    this.opened = opened;
  }

  /** Creates the tables if there are none; closes {@code session} if that fails. */
  static JdbcStore open(DatabaseSession session, PassiveClient use, MessageCodec codec)
      throws StorageException {
    return new JdbcStore(session, use.process(), codec, SchemaSetup.open(session, use));
  }

  @Override
  public Incarnation incarnation() {
    return opened.incarnation();
  }

  @Override
  public List<DurableRecord> own() throws StorageException {
    return session.transact(false, connection -> {
      AcceptorRows.lock(connection);
      AcceptorRows rows = rows(connection);
      MergedBlocks all = rows.with(row(rows), InstanceId.FIRST);
      return new AcceptorSummary(all, rows.phase1c(), rows.seenStores(), false, false).records();
    });
  }

  @Override
  public MergedBlocks writeThenRead(BlockUpdate update) throws StorageException {
    long bytes = AcceptorSummary.of(update.records()).merged().votes().stream()
        .mapToLong(vote -> vote.value().size()).sum();
    return session.transact(
        !update.records().isEmpty(), bytes, connection -> exchange(connection, update));
  }

  private MergedBlocks exchange(Connection connection, BlockUpdate update)
      throws SQLException, StorageException {
    AcceptorRows rows = rows(connection);
    AcceptorSummary spoken = AcceptorSummary.spoken(update.records());
    AcceptorSummary facts = AcceptorSummary.facts(update.records());
    if (!spoken.nothing()) {
      rows.speak(update.ballot(), spoken, self);
    }
    if (!facts.nothing()) {
      rows.note(facts);
    }
    if (update.votesFrom().isPresent()) {
      AcceptorRows.lock(connection);
    }
    MergedBlocks merged = othersIn(row(rows), update.ballot());
    Optional<InstanceId> from = update.votesFrom();
    return from.isPresent() ? rows.with(merged, from.get()) : merged;
  }

  private AcceptorRows rows(Connection connection) {
    return new AcceptorRows(connection, session.dialect(), codec);
  }

  private MergedBlocks row(AcceptorRows rows) throws SQLException, StorageException {
    AcceptorRows.Row row = rows.row(self);
    if (row.opening() != opened.opening()) {
      throw new StorageException("the database " + session.place() + " has been opened by another"
          + " run of " + self + " (opening " + row.opening() + ", this is "
          + opened.opening() + "): this earlier run does not write any more");
    }
    return row.merged();
  }

  /** The process' own promise does not refuse records that belong to no ballot. */
  private MergedBlocks othersIn(MergedBlocks all, Ballot ballot) {
    boolean own = ballot.equals(Ballot.BOTTOM) && all.promised().proposer().equals(self);
    return !own ? all : new MergedBlocks(
        Ballot.BOTTOM, all.adopted(), all.active(), all.firstVote(), all.decidedBelow(), Map.of(),
        List.of());
  }

  @Override
  public Optional<ClusterId> claim(ClusterId cluster) throws StorageException {
    return Optional.of(NoteRow.claim(session, cluster));
  }

  @Override
  public Optional<ProcessNote> note() {
    return Optional.of(new NoteRow(session, self, connection -> row(rows(connection))));
  }

  @Override
  public void close() {
    session.close();
  }
}
