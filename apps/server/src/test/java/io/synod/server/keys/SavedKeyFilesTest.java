package io.synod.server.keys;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.plugin.Settings;
import io.synod.commands.keys.CertificateAuthority;
import io.synod.commands.keys.UsersFile;
import io.synod.security.Account;
import io.synod.security.Accounts;
import io.synod.security.Keys;
import io.synod.security.Role;
import io.synod.security.SecuritySettings;
import io.synod.server.ServerSettings;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Users and certificates as people write them and as their editors save them. */
class SavedKeyFilesTest {
  private static final String DIGEST = Account.of(Role.READ, "secret").digest();

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"\ufeffbob write %s\r\n", "\ufeff# users\nbob write %s",
      "  #carl admin %1$s\n  # others\nbob write %1$s", "bob write %S", "bob\tWrite\u00a0%s # ops"})
  void aUserOfAnOrdinaryFileLogsIn(String content) throws IOException {
    assertThat(role(content, "bob")).contains(Role.WRITE);
    assertThat(role(content, "#carl")).isEmpty();
  }

  @Test
  void anIndentedCommentIsNoUser() throws IOException {
    assertThat(role("  #carl admin %s\n", "#carl")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      bob read %1$s%nbob admin %1$s | bob is given twice, in lines 1 and 2
      bob writer %s   | unknown role 'writer'; the roles are read, write and admin
      bob node %s     | unknown role 'node'
      bob read s3cret | line 1 is not 'name role digest': the last word must be the SHA-256
      bob s3cret      | expected three words
      """)
  void aWrongLineIsNamedWithItsCause(String content, String cause) throws IOException {
    assertThat(Accounts.validationError(users(content)).orElseThrow()).contains(cause)
        .doesNotContain("s3cret", DIGEST);
  }

  @Test
  void aUserIsAddedToAFileWithAByteOrderMark() throws IOException {
    Path file = Path.of(users("\ufeffbob write %s").get(ServerSettings.USERS));

    UsersFile.put(file, "bob", Account.of(Role.READ, "other"));

    assertThat(Accounts.parse(Files.readString(file))).containsOnlyKeys("bob");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE"})
  void certificatesAndKeysMayHaveAByteOrderMark(String encoding) throws Exception {
    Path node = TestAuthority.in(directory).node("n1");
    for (Path file : List.of(node.resolve("ca.crt"), node.resolve("tls.crt"),
        node.resolve("tls.key"), directory.resolve("ca.crt"), directory.resolve("ca.key"))) {
      Files.writeString(
          file, "\ufeff" + Files.readString(file).replace("\n", "\r\n"), Charset.forName(encoding));
    }

    assertThat(Keys.validationError(
        Settings.DEFAULTS.with(SecuritySettings.KEYS, node.toString()), "n1")).isEmpty();
    assertThat(CertificateAuthority.open(directory).certificate().getBasicConstraints())
        .isNotNegative();
  }

  private Optional<Role> role(String content, String user) throws IOException {
    try (Accounts accounts = Accounts.of(users(content)).orElseThrow()) {
      return accounts.logIn(user, "secret".getBytes(UTF_8)).get();
    }
  }

  private Settings users(String content) throws IOException {
    Path file = Files.writeString(
        directory.resolve("users"), String.format(Locale.ROOT, content, DIGEST));
    return Settings.DEFAULTS.with(ServerSettings.USERS, file.toString());
  }
}
