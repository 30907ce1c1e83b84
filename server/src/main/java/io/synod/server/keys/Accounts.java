package io.synod.server.keys;

import io.synod.api.plugin.Settings;
import io.synod.security.Role;
import io.synod.security.SafeLog;
import io.synod.security.SavedText;
import io.synod.security.SecretFiles;
import io.synod.server.ServerSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * The users with a password, from the file {@link ServerSettings#USERS}. A thread reads the file
 * every second, so that a change needs no restart; while the file has an error, the earlier users
 * remain. Thread-safe.
 */
public final class Accounts implements AutoCloseable {
  private static final SafeLog LOG = SafeLog.of(Accounts.class);
  private static final int PARTS = 3;
  private static final Pattern BLANKS = Pattern.compile("[\\s\\h]+");

  private final Path file;
  private final ScheduledThreadPoolExecutor reader =
      new ScheduledThreadPoolExecutor(1, Accounts::thread);
  private volatile Map<String, Account> accounts;
  private String content;
  private String problem = "";

  private Accounts(Path file) throws IOException {
    this.file = file;
    content = read(file);
    accounts = parse(content);
    reader.scheduleWithFixedDelay(this::update, 1, 1, TimeUnit.SECONDS);
  }

  private static String read(Path file) throws IOException {
    try {
      return SavedText.of(SecretFiles.read(file)).text();
    } catch (NoSuchFileException e) {
      throw new IOException(file + " is missing: create it with 'synod keys user --password'", e);
    }
  }

  private static Thread thread(Runnable task) {
    Thread thread = new Thread(task, "synod-users");
    thread.setDaemon(true);
    return thread;
  }

  /**
   * The accounts of a configuration; empty if it names no file.
   *
   * @throws IllegalArgumentException if the file cannot be used
   */
  public static Optional<Accounts> of(Settings settings) {
    String file = settings.get(ServerSettings.USERS);
    try {
      return file.isEmpty() ? Optional.empty() : Optional.of(new Accounts(Path.of(file)));
    } catch (IOException e) {
      throw new IllegalArgumentException(ServerSettings.USERS.key() + ": " + e.getMessage(), e);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          ServerSettings.USERS.key() + ": " + file + ": " + e.getMessage(), e);
    }
  }

  /**
   * The reason why a server cannot use the users of its configuration; empty if it can, or if the
   * configuration has none.
   */
  public static Optional<String> validationError(Settings settings) {
    try {
      of(settings).ifPresent(Accounts::close);
      return Optional.empty();
    } catch (IllegalArgumentException e) {
      return Optional.of(e.getMessage());
    }
  }

  /**
   * The role that a user with this password has at each moment. It is empty if the password is
   * wrong or was changed since this call, or if the user does not exist any more.
   */
  public Supplier<Optional<Role>> logIn(String name, byte[] password) {
    Account account = accounts.get(name);
    if (account == null || !account.hasPassword(password)) {
      return Optional::empty;
    }
    return () -> Optional.ofNullable(accounts.get(name))
        .filter(now -> now.digest().equals(account.digest())).map(Account::role);
  }

  private void update() {
    try {
      String now = read(file);
      if (!now.equals(content)) {
        accounts = parse(now);
        content = now;
        LOG.info("uses the changed users in {}", file);
      }
      problem = "";
    } catch (IOException | IllegalArgumentException e) {
      if (!problem.equals(e.getMessage())) {
        problem = e.getMessage();
        LOG.warn("goes on with the earlier users of {}: {}", file, problem);
      }
    }
  }

  /** Reads lines of the form {@code name role digest}; empty lines and comments are ignored. */
  static Map<String, Account> parse(String content) {
    Map<String, Account> found = new TreeMap<>();
    Map<String, Integer> lines = new HashMap<>();
    int number = 0;
    for (String line : content.split("\\R")) {
      number++;
      String[] parts = BLANKS.splitAsStream(line).filter(part -> !part.isEmpty())
          .takeWhile(part -> !part.startsWith("#")).toArray(String[]::new);
      if (parts.length == 0) {
        continue;
      }
      found.put(parts[0], account(parts, number));
      Integer first = lines.putIfAbsent(parts[0], number);
      if (first != null) {
        throw new IllegalArgumentException("the user " + parts[0].replaceAll("\\p{C}", "?")
            + " is given twice, in lines " + first + " and " + number + "; remove one of them");
      }
    }
    return Collections.unmodifiableMap(found);
  }

  /** Any part of a wrong line may be a password, so the messages repeat as little as they can. */
  private static Account account(String[] parts, int line) {
    String wrong = "line " + line + " is not 'name role digest'";
    if (parts.length != PARTS) {
      throw new IllegalArgumentException(wrong + ": expected three words, separated by blanks");
    }
    String digest = parts[2].toLowerCase(Locale.ROOT);
    if (!Account.isDigest(digest)) {
      throw new IllegalArgumentException(wrong + ": the last word must be the SHA-256 of the"
          + " password in 64 hexadecimal digits, as 'synod keys user --password' writes it");
    }
    Role role = Role.labelled(parts[1].toLowerCase(Locale.ROOT)).filter(one -> one != Role.NODE)
        .orElseThrow(() -> new IllegalArgumentException(wrong + ": unknown role"
            + (parts[1].matches("[A-Za-z,+-]{1,20}") ? " '" + parts[1] + "'" : "")
            + "; the roles are read, write and admin"));
    return new Account(role, digest);
  }

  /** Adds a user to a file, or changes the user's role and password. */
  static void put(Path file, String name, Account account) throws IOException {
    Map<String, Account> all =
        new TreeMap<>(Files.exists(file) ? parse(read(file)) : Map.of());
    all.put(name, account);
    StringBuilder text = new StringBuilder("# name, role, SHA-256 of the password\n");
    all.forEach((user, one) -> text.append(user).append(' ').append(one.role().label())
        .append(' ').append(one.digest()).append('\n'));
    PemFiles.replace(file, text.toString().getBytes(StandardCharsets.UTF_8), true);
  }

  @Override
  public void close() {
    reader.shutdownNow();
  }
}
