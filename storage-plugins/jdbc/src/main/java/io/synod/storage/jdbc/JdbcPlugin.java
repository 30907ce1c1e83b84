package io.synod.storage.jdbc;

import io.synod.api.passive.PassiveAcceptorStore;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.api.storage.StorageException;
import io.synod.api.transport.MessageCodec;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Passive acceptors that are SQL databases. */
public final class JdbcPlugin implements Plugins.Passive {
  /**
   * The time limit of a statement, a lock or a login. Large writes get more time, but reads do not.
   * It does not cover a hanging file system under an embedded H2, or a server that has stopped
   * reading from its connection.
   */
  public static final Setting<Duration> TIMEOUT = Setting.duration("synod.jdbc.timeout",
      Duration.ofSeconds(5), Duration.ofMillis(100), Duration.ofMinutes(10),
      "how long a database that is an acceptor may take to answer before it counts as failed");

  /** The user for databases whose addresses do not name one. */
  public static final Setting<String> USER = Setting.text("synod.jdbc.user", "",
      "user for databases that are acceptors, if their addresses name none");

  /** Not part of addresses, because those are visible to all users. */
  public static final Setting<String> PASSWORD = Setting.text("synod.jdbc.password", "",
      "password of synod.jdbc.user; a password in an address is in the log and in lists of"
          + " members");

  /** For the service loader. */
  public JdbcPlugin() {}

  @Override
  public String name() {
    return "jdbc";
  }

  @Override
  public String description() {
    return "an SQL database: jdbc:postgresql://host:port/database, or jdbc:h2:/path";
  }

  @Override
  public List<Setting<?>> settings() {
    return List.of(TIMEOUT, USER, PASSWORD);
  }

  @Override
  public Optional<String> validationError(URI address) {
    return JdbcAddress.validationError(address);
  }

  @Override
  public String place(URI address) {
    return JdbcAddress.of(address).server();
  }

  @Override
  public boolean keepsNotes() {
    return true;
  }

  @Override
  public PassiveAcceptorStore open(
      URI address, Plugins.PassiveClient use, MessageCodec codec, Settings settings)
      throws StorageException {
    return JdbcStore.open(DatabaseSession.open(JdbcAddress.of(address), settings), use, codec);
  }
}
