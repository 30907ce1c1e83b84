package io.synod.security;

import io.synod.api.plugin.Settings;
import java.io.IOException;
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
 * The users with a password, from the file {@link SecuritySettings#USERS}. A thread reads the file
 * every second, so that a change needs no restart; while the file has an error, the earlier users
 * remain. A user whose line disappears counts as deleted. Thread-safe.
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

  /** The text of a file of users. */
  public static String read(Path file) throws IOException {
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
    String file = settings.get(SecuritySettings.USERS);
    try {
      return file.isEmpty() ? Optional.empty() : Optional.of(new Accounts(Path.of(file)));
    } catch (IOException e) {
      throw new IllegalArgumentException(SecuritySettings.USERS.key() + ": " + e.getMessage(), e);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          SecuritySettings.USERS.key() + ": " + file + ": " + e.getMessage(), e);
    }
  }

  /**
   * The reason why a node cannot use the users of its configuration; empty if it can, or if the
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

  /**
   * The role of a user with a certificate: at most that of the account. Users need no account,
   * unless the certificate says that they had one.
   */
  Optional<Role> roleWithCertificate(Identity user, boolean listed) {
    Account account = accounts.get(user.name());
    if (account == null ? listed : account.isDeleted()) {
      return Optional.empty();
    }
    return Optional.of(
        account == null || account.role().includes(user.role()) ? user.role() : account.role());
  }

  private void update() {
    try {
      String now = read(file);
      if (!now.equals(content)) {
        Map<String, Account> all = new HashMap<>(parse(now));
        accounts.keySet().forEach(name -> all.putIfAbsent(name, Account.DELETED));
        accounts = all;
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
  public static Map<String, Account> parse(String content) {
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

  @Override
  public void close() {
    reader.shutdownNow();
  }
}
