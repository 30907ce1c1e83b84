package io.synod.storage.jdbc;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Properties;

/** A JDBC connection, and the time limit with which it was opened. */
record LimitedConnection(Connection connection, Duration limit) implements AutoCloseable {
  /** Logs in. May block. */
  static LimitedConnection open(JdbcAddress address, Properties login, Duration limit)
      throws SQLException {
    Properties properties = new Properties();
    properties.putAll(login);
    address.dialect().configure(properties, limit);
    LimitedConnection opened = new LimitedConnection(
        DriverManager.getConnection(address.driverUrl(), properties), limit);
    try {
      opened.connection.setAutoCommit(false);
      address.dialect().beginSession(opened.connection, limit);
      return opened;
    } catch (SQLException | RuntimeException e) {
      opened.close();
      throw e;
    }
  }

  /** The database undoes what is not committed. */
  @Override
  public void close() {
    try (connection) {
      if (!connection.isClosed()) {
        connection.rollback();
      }
    } catch (SQLException e) {
      abandon();
    }
  }

  private void abandon() {
    try {
      connection.abort(Runnable::run);
    } catch (SQLException e) {
      return; // Nothing more can be done to close it.
    }
  }
}
