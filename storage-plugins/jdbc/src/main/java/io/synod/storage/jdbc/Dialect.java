package io.synod.storage.jdbc;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Properties;

/** The differences between databases; everything else is standard SQL. */
enum Dialect {
  /** Commits reach the disk some time later, unless a session waits for that. */
  H2("jdbc:h2:", "VARBINARY(128)", "BLOB") {
    @Override
    void configure(Properties login, Duration timeout) {
      // For a server; H2 ignores setNetworkTimeout. A file with AUTO_SERVER may have one, too.
      login.setProperty("NETWORK_TIMEOUT", Integer.toString(networkMillis(timeout)));
    }

    @Override
    void beginSession(Connection connection, Duration timeout) throws SQLException {
      connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
      execute(connection, "SET LOCK_TIMEOUT " + timeout.toMillis() + "; SET QUERY_TIMEOUT "
          + timeout.toMillis());
      connection.commit();
    }

    @Override
    void force(Connection connection) throws SQLException {
      execute(connection, "CHECKPOINT SYNC");
    }
  },

  /**
   * A commit is on the disk, unless an administrator has disabled that. Nothing is kept in the
   * session: behind a pooler such as PgBouncer, each transaction may run in another session, and
   * other clients get that session afterwards.
   */
  POSTGRESQL("jdbc:postgresql:", "BYTEA", "BYTEA") {
    @Override
    void configure(Properties login, Duration timeout) {
      login.setProperty("prepareThreshold", "0"); // Named statements belong to a session.
      String seconds = Long.toString(timeout.plusMillis(999).toSeconds());
      for (String what : List.of("loginTimeout", "connectTimeout", "socketTimeout")) {
        login.setProperty(what, seconds);
      }
    }

    @Override
    boolean limitsEachTransaction() {
      return true;
    }

    @Override
    void beginTransaction(Connection connection, Duration timeout, Optional<String> schema)
        throws SQLException {
      connection.setNetworkTimeout(Runnable::run, networkMillis(timeout));
      String settings = "SET TRANSACTION ISOLATION LEVEL READ COMMITTED"
          + "; SET LOCAL statement_timeout = " + timeout.toMillis()
          + "; SET LOCAL lock_timeout = " + timeout.toMillis()
          // Ends the transaction of a proposer that hangs or has disappeared, so that it releases
          // the row.
          + "; SET LOCAL idle_in_transaction_session_timeout = " + timeout.toMillis()
          + "; SET LOCAL synchronous_commit = on"
          // As SET LOCAL, which takes no parameter.
          + (schema.isPresent() ? "; SELECT set_config('search_path', ?, true)" : "");
      try (PreparedStatement statement = connection.prepareStatement(settings)) {
        if (schema.isPresent()) {
          statement.setString(1, schema.get());
        }
        statement.execute();
      }
    }

    @Override
    void force(Connection connection) throws SQLException {
      // The commit does this.
    }

    @Override
    String durabilityProblem(Connection connection) throws SQLException {
      try (Statement statement = connection.createStatement();
          ResultSet found = statement.executeQuery("SHOW fsync")) {
        return found.next() && "off".equals(found.getString(1))
            ? "runs with fsync = off, and would forget what it has acknowledged" : "";
      }
    }
  };

  /** Added to the time-outs of the database, so that these expire first: their errors say more. */
  private static final int NETWORK_SLACK_MILLIS = 500;

  private final String prefix;
  private final String keyType;
  private final String bytesType;

  Dialect(String prefix, String keyType, String bytesType) {
    this.prefix = prefix;
    this.keyType = keyType;
    this.bytesType = bytesType;
  }

  /** The start of its URLs. */
  String prefix() {
    return prefix;
  }

  /** The statement with the column types of this database. */
  String sql(String text) {
    return text.replace("{KEY}", keyType).replace("{BYTES}", bytesType);
  }

  /** Adds the properties of the driver, among them the time limit of the login. */
  abstract void configure(Properties login, Duration timeout);

  /** Prepares a new connection for use. */
  void beginSession(Connection connection, Duration timeout) throws SQLException {}

  /** Whether {@link #beginTransaction} sets the time limits; otherwise the login has done so. */
  boolean limitsEachTransaction() {
    return false;
  }

  /** Comes before the first statement of each transaction. */
  void beginTransaction(Connection connection, Duration timeout, Optional<String> schema)
      throws SQLException {}

  /** Returns when what was committed is durable. */
  abstract void force(Connection connection) throws SQLException;

  /** Says why the database may lose committed data; empty if it does not. */
  String durabilityProblem(Connection connection) throws SQLException {
    return "";
  }

  private static int networkMillis(Duration timeout) {
    return Math.toIntExact(timeout.toMillis() + NETWORK_SLACK_MILLIS);
  }

  private static void execute(Connection connection, String text) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(text);
    }
  }
}
