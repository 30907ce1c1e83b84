package io.synod.runtime.master;

import static io.synod.runtime.master.RespClient.text;

import io.synod.api.plugin.Settings;
import io.synod.api.transport.PeerAddress;
import io.synod.reconfig.master.MasterSettings;
import io.synod.security.ClientKeys;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.net.ssl.SSLException;

/**
 * The servers of the configuration master: connects to one of them, logs in, and turns to the next
 * one after a failure. One thread makes the calls; any thread may ask for {@link #failure}.
 */
public final class MasterServers implements AutoCloseable {
  /** Short, so that one server that stands still does not delay a change. */
  private static final int FIRST_MILLIS = 2_000;
  /** Longer than a server needs to report that it has no leader. */
  private static final int LONGEST_MILLIS = 16_000;
  private static final int MAX_ERROR_CHARS = 300;

  private final List<PeerAddress> servers;
  private final Optional<ClientKeys> tls;
  private final String user;
  private final String password;
  /** The last error of each server since the last answer of any. */
  private final Map<PeerAddress, String> errors = new LinkedHashMap<>();
  private volatile Optional<String> failure = Optional.empty();
  private int patience = FIRST_MILLIS;
  private int server;
  private RespClient link;

  /** Commands on one connection. */
  public interface Call<T> {
    T on(RespClient link) throws IOException;
  }

  public MasterServers(Settings settings) {
    this.servers = MasterSettings.servers(settings.get(MasterSettings.SERVERS));
    this.tls = ClientKeys.of(settings, MasterSettings.KEYS);
    this.user = settings.get(MasterSettings.USER);
    this.password = settings.get(MasterSettings.PASSWORD);
  }

  /** Tries each server once until one answers, and blocks; empty if all have failed. */
  public <T> Optional<T> callAny(Call<T> call) {
    Optional<T> answer = Optional.empty();
    for (int i = 0; i < servers.size() && answer.isEmpty(); i++) {
      answer = call(call);
    }
    return answer;
  }

  /** Tries one server, and blocks; empty after a failure. */
  public <T> Optional<T> call(Call<T> call) {
    try {
      if (link == null) {
        link = RespClient.open(servers.get(server), tls.map(ClientKeys::context), patience);
        logIn();
      }
      link.patience(patience);
      long start = System.nanoTime();
      T result = call.on(link);
      if ((System.nanoTime() - start) / 1_000_000 < FIRST_MILLIS / 2) {
        patience = FIRST_MILLIS;
      }
      errors.clear();
      failure = Optional.empty();
      return Optional.of(result);
    } catch (IOException e) {
      failed(e);
      return Optional.empty();
    }
  }

  private void logIn() throws IOException {
    if (password.isEmpty()) {
      return;
    } else if (user.isEmpty()) {
      link.send("AUTH", text(password));
    } else {
      link.send("AUTH", text(user), text(password));
    }
    link.value();
  }

  private void failed(IOException e) {
    close();
    errors.put(servers.get(server), describe(e));
    failure = Optional.of(errors.entrySet().stream()
        .map(error -> error.getKey() + ": " + error.getValue()).collect(Collectors.joining("; ")));
    server = (server + 1) % servers.size();
    if (e instanceof SocketTimeoutException && errors.size() == servers.size()) {
      patience = Math.min(2 * patience, LONGEST_MILLIS);
    }
  }

  private String describe(IOException e) {
    String keys = MasterSettings.KEYS.key();
    String text = String.valueOf(e.getMessage());
    // A server may quote the command that it refuses.
    text = password.isEmpty() ? text : text.replace(password, "***");
    text = text.substring(0, Math.min(text.length(), MAX_ERROR_CHARS));
    if (e instanceof RespClient.ErrorReply) {
      boolean login = text.matches("(NOAUTH|WRONGPASS|NOPERM|ERR AUTH).*");
      return "it answers '" + text + "'" + (!login ? "" : ", so check "
          + MasterSettings.USER.key() + ", " + MasterSettings.PASSWORD.key() + " and " + keys);
    } else if (e instanceof SocketTimeoutException) {
      return "no answer in time";
    } else if (e instanceof UnknownHostException) {
      return "unknown host";
    } else if (e instanceof SSLException) {
      return "TLS has failed: " + text + ", so check " + keys + " and the master's certificates";
    }
    return e instanceof EOFException && tls.isEmpty()
        ? "it has closed the connection; if it uses TLS, set " + keys : text;
  }

  /** The errors of the servers since the last answer. */
  public Optional<String> failure() {
    return failure;
  }

  @Override
  public void close() {
    if (link != null) {
      link.close();
      link = null;
    }
  }
}
