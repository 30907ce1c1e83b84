package io.synod.storage.jdbc;

import io.synod.api.passive.TimedRequest;
import io.synod.api.plugin.Settings;
import io.synod.api.storage.StorageException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.Properties;

/** The connection to a database. It cannot be used after the first failure. One thread. */
final class DatabaseSession implements AutoCloseable {
  /** Smaller steps are not worth a time limit of their own. */
  private static final long SHORT_BYTES = 128 << 10;

  private final JdbcAddress address;
  private final Duration timeout;
  private final Properties login;
  private final LimitedConnection usual;
  /** For long transactions, where the time limit of a connection cannot change. */
  private Optional<LimitedConnection> patient = Optional.empty();
  private StorageException failure;

  /** The operations of one transaction. */
  interface Work<T> {
    T run(Connection connection) throws SQLException, StorageException;
  }

  private DatabaseSession(JdbcAddress address, Duration timeout, Properties login)
      throws SQLException {
    this.address = address;
    this.timeout = timeout;
    this.login = login;
    this.usual = LimitedConnection.open(address, login, timeout);
  }

  /** Logs in. Creates no tables yet, but H2 creates an empty database. May block. */
  static DatabaseSession open(JdbcAddress address, Settings settings) throws StorageException {
    Duration timeout = settings.get(JdbcPlugin.TIMEOUT);
    Properties login = address.login(
        settings.get(JdbcPlugin.USER), settings.get(JdbcPlugin.PASSWORD));
    DatabaseSession session;
    try {
      session = new DatabaseSession(address, timeout, login);
    } catch (SQLException e) {
      throw SqlErrorText.of(address, timeout, e);
    }
    session.checkDurability();
    return session;
  }

  private void checkDurability() throws StorageException {
    String durabilityProblem = transact(false, dialect()::durabilityProblem);
    if (!durabilityProblem.isEmpty()) {
      close();
      throw new StorageException("the database " + place() + " " + durabilityProblem);
    }
  }

  Dialect dialect() {
    return address.dialect();
  }

  /** The location of the database, for messages. */
  String place() {
    return address.place();
  }

  /**
   * Commits all changes of {@code work}, or throws an exception, and then no other transaction sees
   * any change. If the commit itself failed, the changes may have been committed all the same.
   *
   * @param durable whether to return only when the changes are durable
   */
  <T> T transact(boolean durable, Work<T> work) throws StorageException {
    return transact(durable, 0, work);
  }

  /** A transaction that sends so many bytes; its time limits allow for a slow link. */
  <T> T transact(boolean durable, long bytes, Work<T> work) throws StorageException {
    if (failure != null) {
      throw new StorageException("the database " + place()
          + " has failed and must be opened again: " + failure.getMessage(), failure);
    }
    try {
      Duration limit =
          bytes <= SHORT_BYTES ? timeout : timeout.plus(TimedRequest.sendingTime(bytes));
      Connection connection = connectionFor(limit);
      dialect().beginTransaction(connection, limit, address.schema());
      T result = work.run(connection);
      connection.commit();
      if (durable) {
        dialect().force(connection);
      }
      return result;
    } catch (SQLException | StorageException | RuntimeException e) {
      failure = SqlErrorText.of(address, timeout, e);
      close();
      throw failure;
    }
  }

  private Connection connectionFor(Duration limit) throws SQLException {
    if (limit.equals(timeout) || dialect().limitsEachTransaction()) {
      return usual.connection();
    }
    if (patient.filter(open -> open.limit().compareTo(limit) >= 0).isEmpty()) {
      patient.ifPresent(LimitedConnection::close);
      // With room to spare, so that growing steps do not each log in again.
      patient = Optional.of(
          LimitedConnection.open(address, login, limit.plus(limit.minus(timeout))));
    }
    return patient.get().connection();
  }

  /** For work that has ended its transaction itself, and goes on in another one. */
  void beginAgain(Connection connection) throws SQLException {
    dialect().beginTransaction(connection, timeout, address.schema());
  }

  /** The database undoes what is not committed. */
  @Override
  public void close() {
    patient.ifPresent(LimitedConnection::close);
    usual.close();
  }
}
