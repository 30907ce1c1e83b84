package io.synod.storage.jdbc;

import io.synod.api.model.ClusterId;
import io.synod.api.model.NodeId;
import io.synod.api.passive.ProcessNote;
import io.synod.api.passive.StoredClusterId;
import io.synod.api.storage.StorageException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;

/**
 * The note of a process as a row. Its table is created by the first write, because acceptors of
 * earlier releases lack it.
 *
 * @param checkOpening fails if a later run of the process has opened the acceptor
 */
record NoteRow(DatabaseSession session, NodeId self, DatabaseSession.Work<?> checkOpening)
    implements ProcessNote {
  private static final String TABLE = "synod_note";
  private static final String INSERT = "INSERT INTO synod_note (content, process) VALUES (?, ?)";
  /** The row with the id of the cluster. No process can have this name. */
  private static final String CLUSTER = "(" + StoredClusterId.NAME + ")";

  @Override
  public Optional<byte[]> read() throws StorageException {
    return session.transact(false, connection -> get(connection, self.name()));
  }

  @Override
  public void write(byte[] note) throws StorageException {
    String row = self.name();
    session.transact(true, connection -> {
      lockTable(session, connection);
      checkOpening.run(connection);
      return put(connection, "UPDATE synod_note SET content = ? WHERE process = ?", row, note)
          || put(connection, INSERT, row, note);
    });
  }

  /** As {@link io.synod.api.passive.PassiveAcceptorStore#claim}. */
  static ClusterId claim(DatabaseSession session, ClusterId cluster) throws StorageException {
    return StoredClusterId.decode(session.transact(cluster.isKnown(), connection -> {
      if (cluster.isKnown()) {
        lockTable(session, connection);
        if (get(connection, CLUSTER).isEmpty()) {
          put(connection, INSERT, CLUSTER, StoredClusterId.encode(cluster));
        }
      }
      return get(connection, CLUSTER);
    }));
  }

  private static void lockTable(DatabaseSession session, Connection connection)
      throws SQLException {
    AcceptorRows.lock(connection); // also so that only one process creates the table
    if (!SchemaSetup.exists(connection, TABLE)) {
      try (Statement statement = connection.createStatement()) {
        statement.execute(session.dialect().sql("CREATE TABLE IF NOT EXISTS synod_note"
            + " (process VARCHAR(64) PRIMARY KEY, content {BYTES} NOT NULL)"));
      }
      AcceptorRows.lock(connection); // H2 has committed
    }
  }

  private static Optional<byte[]> get(Connection connection, String row) throws SQLException {
    if (!SchemaSetup.exists(connection, TABLE)) {
      return Optional.empty();
    }
    try (PreparedStatement select =
        connection.prepareStatement("SELECT content FROM synod_note WHERE process = ?")) {
      select.setString(1, row);
      try (ResultSet found = select.executeQuery()) {
        return found.next() ? Optional.of(found.getBytes(1)) : Optional.empty();
      }
    }
  }

  private static boolean put(Connection connection, String sql, String row, byte[] content)
      throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      statement.setBytes(1, content);
      statement.setString(2, row);
      return statement.executeUpdate() > 0;
    }
  }
}
