package com.example.sqlite;

import io.synod.api.plugin.Settings;
import io.synod.storage.file.DirectoryStoragePlugin;
import io.synod.storage.file.RecordStore;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.sqlite.JDBC;

/** The storage {@code sqlite}: each record of the journal is a row of a table. */
public final class SqlitePlugin extends DirectoryStoragePlugin {
  private static final List<String> SETUP = List.of(
      // Only this connection uses the file, so the log needs no shared memory.
      "PRAGMA locking_mode = EXCLUSIVE",
      // These two return the space of deleted rows, and of a large transaction, to the disk.
      "PRAGMA auto_vacuum = FULL",
      "PRAGMA journal_size_limit = 8000000",
      // One fsync for each commit. With NORMAL, a power failure could undo commits.
      "PRAGMA journal_mode = WAL",
      "PRAGMA synchronous = FULL",
      // On macOS, a plain fsync leaves the data in the cache of the disk.
      "PRAGMA fullfsync = ON",
      "CREATE TABLE IF NOT EXISTS journal (position INTEGER PRIMARY KEY, record BLOB NOT NULL)");

  @Override
  public String name() {
    return "sqlite";
  }

  @Override
  public String description() {
    return "journal in a table of SQLite: an example with little code";
  }

  @Override
  protected RecordStore openRecords(Path directory, Settings settings) throws SQLException {
    // As a URI, because the driver would take a '?' in a path for the start of its options.
    Connection database = JDBC.createConnection(
        "jdbc:sqlite:" + directory.resolve("journal.db").toUri(), new Properties());
    try (Statement statement = database.createStatement()) {
      for (String sql : SETUP) {
        statement.execute(sql);
      }
    } catch (SQLException e) {
      database.close();
      throw e;
    }
    return new Rows(database);
  }

  /** Synod makes one call at a time, and checks what it reads. */
  private record Rows(Connection database) implements RecordStore {
    @Override
    public void append(long first, List<byte[]> records) throws SQLException {
      database.setAutoCommit(false);
      try (PreparedStatement insert =
          database.prepareStatement("INSERT INTO journal VALUES (?, ?)")) {
        for (int i = 0; i < records.size(); i++) {
          insert.setLong(1, first + i);
          insert.setBytes(2, records.get(i));
          insert.executeUpdate();
        }
      }
      database.setAutoCommit(true); // commits
    }

    @Override
    public Optional<byte[]> read(long position) throws SQLException {
      try (PreparedStatement select =
          database.prepareStatement("SELECT record FROM journal WHERE position = ?")) {
        select.setLong(1, position);
        try (ResultSet row = select.executeQuery()) {
          return row.next() ? Optional.of(row.getBytes(1)) : Optional.empty();
        }
      }
    }

    @Override
    public void deleteBefore(long position) throws SQLException {
      try (PreparedStatement delete =
          database.prepareStatement("DELETE FROM journal WHERE position < ?")) {
        delete.setLong(1, position);
        delete.executeUpdate();
      }
    }

    @Override
    public void close() throws SQLException {
      database.close();
    }
  }
}
