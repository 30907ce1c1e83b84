package io.synod.storage.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.synod.api.model.Ballot;
import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;
import io.synod.api.passive.BlockUpdate;
import io.synod.api.passive.PassiveAcceptorStore;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.api.storage.DurableRecord.Promised;
import io.synod.codec.KryoCodec;
import io.synod.testkit.servers.PgBouncerServer;
import io.synod.testkit.servers.PostgresServer;
import java.net.URI;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** PostgreSQL behind a pooler, whose defaults are not what an acceptor needs. */
@Tag("slow")
class PgBouncerTest {
  private static final NodeId N1 = NodeId.of("n1");
  private static final int SESSIONS = 3;
  private static final String SETTINGS = "concat_ws(' ', current_setting('synchronous_commit'),"
      + " current_setting('statement_timeout'), current_setting('lock_timeout'),"
      + " current_setting('idle_in_transaction_session_timeout'),"
      + " current_setting('transaction_isolation'), current_setting('search_path'))";
  /** Records the settings of each transaction that writes to an acceptor, from the first one on. */
  private static final String RECORDER = """
      CREATE SCHEMA s; CREATE TABLE public.seen (settings TEXT);
      CREATE FUNCTION public.record_ddl() RETURNS event_trigger LANGUAGE plpgsql
        AS $$ BEGIN INSERT INTO public.seen VALUES (%1$s); END $$;
      CREATE FUNCTION public.record_row() RETURNS trigger LANGUAGE plpgsql
        AS $$ BEGIN INSERT INTO public.seen VALUES (%1$s); RETURN NULL; END $$;
      ALTER ROLE synod SET synchronous_commit = off;
      ALTER ROLE synod SET default_transaction_isolation = serializable;
      ALTER ROLE synod SET search_path = public;
      CREATE EVENT TRIGGER recorder ON ddl_command_end WHEN TAG IN ('CREATE TABLE')
        EXECUTE FUNCTION public.record_ddl()
      """.formatted(SETTINGS);

  @Test
  void eachTransactionHasOurSettingsAndOtherClientsHaveNone(@TempDir Path directory)
      throws Exception {
    assumeTrue(PostgresServer.installed() && PgBouncerServer.installed(),
        "PostgreSQL and PgBouncer are not installed");
    try (PostgresServer database = PostgresServer.start();
        PgBouncerServer pooler = PgBouncerServer.start(database, directory)) {
      execute(database.url(), RECORDER);
      String usual = "off 0 0 0 serializable public";
      assertThat(inEachSession(pooler, "SELECT " + SETTINGS)).containsOnly(usual);

      try (PassiveAcceptorStore store = new JdbcPlugin().open(
          URI.create(pooler.url() + "&currentSchema=s"),
          new Plugins.PassiveClient("c", N1, NodeId.of("d1"), new Incarnation(1)), new KryoCodec(),
          Settings.DEFAULTS.with(JdbcPlugin.TIMEOUT, Duration.ofMinutes(1)))) {
        execute(database.url(), "CREATE TRIGGER recorder AFTER UPDATE ON s.synod_acceptor"
            + " EXECUTE FUNCTION public.record_row()");
        // From its fifth use on, the driver would keep a statement in the session.
        for (int n = 1; n <= 12; n++) {
          Ballot ballot = new Ballot(n, N1, 0);
          assertThat(store.writeThenRead(
              new BlockUpdate(ballot, List.of(new Promised(ballot)), Optional.empty())).promised())
              .isEqualTo(ballot);
        }
        store.note().orElseThrow().write(new byte[1]);
      }

      assertThat(inEachSession(pooler, "SELECT settings FROM public.seen"))
          .hasSizeGreaterThan(12 * SESSIONS).containsOnly("on 1min 1min 1min read committed s");
      assertThat(inEachSession(pooler, "SELECT " + SETTINGS)).containsOnly(usual);
      assertThat(inEachSession(pooler, "SELECT name FROM pg_prepared_statements")).isEmpty();
    }
  }

  private static void execute(String url, String sql) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  /** Transactions that are open at the same time have different sessions. */
  private static List<String> inEachSession(PgBouncerServer pooler, String query)
      throws SQLException {
    List<String> found = new ArrayList<>();
    List<Connection> open = new ArrayList<>();
    for (int i = 0; i < SESSIONS; i++) {
      Connection connection = DriverManager.getConnection(pooler.url() + "&prepareThreshold=0");
      open.add(connection);
      connection.setAutoCommit(false);
      try (Statement statement = connection.createStatement();
          ResultSet rows = statement.executeQuery(query)) {
        while (rows.next()) {
          found.add(rows.getString(1));
        }
      }
    }
    for (Connection connection : open) {
      connection.rollback();
      connection.close();
    }
    return found;
  }
}
