package io.synod.storage.jdbc;

import io.synod.api.model.Ballot;
import io.synod.api.model.Incarnation;
import io.synod.api.model.Release;
import io.synod.api.plugin.Plugins.PassiveClient;
import io.synod.api.storage.StorageException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/**
 * Creates the tables, or checks which acceptor they belong to; then begins an opening. A schema
 * holds one acceptor. If several processes create it at the same time, the primary key of its one
 * row decides which of them succeeds.
 */
final class SchemaSetup {
  static final int FORMAT = 1;
  private static final int ATTEMPTS = 3;

  /** The table of the acceptor is created last: if it exists, the others exist, too. */
  private static final List<String> TABLES = List.of(
      "CREATE TABLE IF NOT EXISTS synod_vote (instance BIGINT PRIMARY KEY,"
          + " ballot {KEY} NOT NULL, proposer VARCHAR(64) NOT NULL, content {BYTES} NOT NULL)",
      "CREATE TABLE IF NOT EXISTS synod_configuration (era BIGINT PRIMARY KEY,"
          + " content {BYTES} NOT NULL)",
      "CREATE TABLE IF NOT EXISTS synod_process (process VARCHAR(64) PRIMARY KEY,"
          + " opening BIGINT NOT NULL, met BIGINT)",
      "CREATE TABLE IF NOT EXISTS synod_acceptor (id INTEGER PRIMARY KEY CHECK (id = 1),"
          + " format INTEGER NOT NULL, cluster VARCHAR NOT NULL, member VARCHAR(64) NOT NULL,"
          + " incarnation BIGINT NOT NULL, promised {KEY} NOT NULL, adopted BIGINT NOT NULL,"
          + " active BIGINT NOT NULL, kept_from BIGINT NOT NULL, decided_below BIGINT NOT NULL,"
          + " one_c_ballot {KEY} NOT NULL, one_c {BYTES})");

  private static final String EXISTS = "SELECT COUNT(*) FROM information_schema.tables"
      + " WHERE table_schema = CURRENT_SCHEMA AND LOWER(table_name) = ?";
  private static final String FIRST_ROW = "INSERT INTO synod_acceptor (id, format, cluster,"
      + " member, incarnation, promised, adopted, active, kept_from, decided_below, one_c_ballot)"
      + " VALUES (1, " + FORMAT + ", ?, ?, ?, ?, 0, 0, 1, 1, ?)";
  private static final String OWNER =
      "SELECT format, cluster, member, incarnation FROM synod_acceptor";

  private final DatabaseSession session;
  private final PassiveClient use;

  private SchemaSetup(DatabaseSession session, PassiveClient use) {
    this.session = session;
    this.use = use;
  }

  /** The acceptor that the tables belong to. */
  private record Owner(int format, String cluster, String member, Incarnation incarnation) {}

  /**
   * The result of an opening.
   *
   * @param opening counts the openings by this process; all earlier ones are over
   */
  record Opened(Incarnation incarnation, long opening) {}

  static Opened open(DatabaseSession session, PassiveClient use) throws StorageException {
    SchemaSetup schemaSetup = new SchemaSetup(session, use);
    Incarnation incarnation = session.transact(true, schemaSetup::madeOrFound);
    long opening = session.transact(true, schemaSetup::begin);
    return new Opened(incarnation, opening);
  }

  private Incarnation madeOrFound(Connection connection) throws SQLException, StorageException {
    for (int attempt = 1; !whole(connection); attempt++) {
      try {
        make(connection);
        connection.commit();
      } catch (SQLException e) {
        connection.rollback();
        if (attempt == ATTEMPTS) {
          throw e;
        }
        // Otherwise another process may have created them at the same time.
      }
      session.beginAgain(connection);
    }
    Owner owner = readOwner(connection);
    check(owner);
    return owner.incarnation;
  }

  private static boolean exists(Connection connection) throws SQLException {
    return exists(connection, "synod_acceptor");
  }

  static boolean exists(Connection connection, String table) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(EXISTS)) {
      statement.setString(1, table);
      try (ResultSet found = statement.executeQuery()) {
        return found.next() && found.getInt(1) > 0;
      }
    }
  }

  private static boolean whole(Connection connection) throws SQLException {
    return exists(connection) && readOwner(connection) != null;
  }

  private void make(Connection connection) throws SQLException {
    if (!exists(connection)) {
      try (Statement statement = connection.createStatement()) {
        for (String table : TABLES) {
          statement.execute(session.dialect().sql(table));
        }
      }
    }
    try (PreparedStatement insert = connection.prepareStatement(FIRST_ROW)) {
      insert.setString(1, use.cluster());
      insert.setString(2, use.member().name());
      insert.setLong(3, use.newIncarnation().number());
      insert.setBytes(4, BallotKey.of(Ballot.BOTTOM));
      insert.setBytes(5, BallotKey.of(Ballot.BOTTOM));
      insert.executeUpdate();
    }
  }

  private static Owner readOwner(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet found = statement.executeQuery(OWNER)) {
      return found.next() ? new Owner(found.getInt(1), found.getString(2), found.getString(3),
          new Incarnation(found.getLong(4))) : null;
    }
  }

  private void check(Owner owner) throws StorageException {
    if (owner.format != FORMAT) {
      throw new StorageException(
          Release.current().cannotRead("the database " + session.place(), owner.format, FORMAT));
    } else if (!owner.cluster.equals(use.cluster())
        || !owner.member.equals(use.member().name())) {
      throw new StorageException("the database " + session.place() + " is the acceptor "
          + owner.member + " of cluster '" + owner.cluster + "', not " + use.member()
          + " of cluster '" + use.cluster()
          + "': give each acceptor a database, or a schema, of its own");
    }
  }

  /**
   * Runs under the lock of the row: the transactions of earlier openings are committed or undone.
   */
  private long begin(Connection connection) throws SQLException {
    AcceptorRows.lock(connection);
    String self = use.process().name();
    AcceptorRows.meet(connection, self);
    try (PreparedStatement raise = connection.prepareStatement(
        "UPDATE synod_process SET opening = opening + 1 WHERE process = ?")) {
      raise.setString(1, self);
      raise.executeUpdate();
    }
    try (PreparedStatement read = connection.prepareStatement(
        "SELECT opening FROM synod_process WHERE process = ?")) {
      read.setString(1, self);
      try (ResultSet found = read.executeQuery()) {
        found.next();
        return found.getLong(1);
      }
    }
  }
}
