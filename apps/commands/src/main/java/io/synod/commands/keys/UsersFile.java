package io.synod.commands.keys;

import io.synod.security.Account;
import io.synod.security.Accounts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/** Changes the file of users, which nodes read by {@link Accounts}. */
public final class UsersFile {
  private UsersFile() {}

  /** The accounts by name; none if the file does not exist. */
  static Map<String, Account> read(Path file) throws IOException {
    try {
      return Files.exists(file) ? Accounts.parse(Accounts.read(file)) : Map.of();
    } catch (IllegalArgumentException e) {
      throw new IOException(file + ": " + e.getMessage(), e);
    }
  }

  /** Adds a user, or replaces the user's account. */
  public static void put(Path file, String name, Account account) throws IOException {
    Map<String, Account> all = new TreeMap<>(read(file));
    all.put(name, account);
    StringBuilder text = new StringBuilder("# name, role, SHA-256 of the password\n");
    all.forEach((user, one) -> text.append(user).append(' ').append(one.role().label())
        .append(' ').append(one.digest()).append(one.isDeleted() ? " # deleted\n" : "\n"));
    PemFiles.replace(file, text.toString().getBytes(StandardCharsets.UTF_8), true);
  }
}
