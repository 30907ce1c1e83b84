package io.synod.server.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.plugin.Settings;
import io.synod.commands.keys.PemFiles;
import io.synod.security.Identity;
import io.synod.security.KeyDirectory;
import io.synod.security.Keys;
import io.synod.security.PrivateKeys;
import io.synod.security.Role;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which files a node takes as its own, and what it says about them. */
class KeyDirectoryTest {
  private static final Duration YEAR = Duration.ofDays(365);
  private static final Duration EXPIRED = Duration.ofMinutes(-1);

  @TempDir private Path directory;
  private TestAuthority authority;
  private Path own;

  @BeforeEach
  void issue() {
    authority = TestAuthority.in(directory.resolve("keys"));
    own = authority.node("n1", YEAR);
  }

  private KeyDirectory open(Duration later) throws IOException {
    return new KeyDirectory(
        own, Optional.of(Identity.node("n1")), Clock.offset(Clock.systemUTC(), later), false);
  }

  private void copy(Path from, String... files) throws IOException {
    for (String file : files) {
      Files.copy(from.resolve(file), own.resolve(file), StandardCopyOption.REPLACE_EXISTING);
    }
  }

  @ParameterizedTest
  @CsvSource({"node, is not that of n1", "user, is not that of n1", "expired, has expired",
      "foreign, another authority has signed it"})
  void aWrongCertificateLeavesTheEarlierOneInUse(String kind, String reason) throws IOException {
    KeyDirectory keys = open(Duration.ZERO);
    Instant end = keys.end();
    copy(switch (kind) {
      case "node" -> authority.node("n2");
      case "user" -> authority.user(Role.ADMIN, "alice");
      case "expired" -> authority.node("n1", EXPIRED);
      default -> TestAuthority.in(directory.resolve("foreign")).node("n1");
    }, "tls.crt", "tls.key");
    keys.refresh();
    assertThat(keys.end()).isEqualTo(end);
    assertThat(keys.warning().orElseThrow()).contains("goes on with the earlier", reason);

    Files.delete(own.resolve("tls.crt"));
    authority.node("n1", YEAR.multipliedBy(2));
    keys.refresh();
    assertThat(keys.end()).isAfter(end.plus(Duration.ofDays(300)));
    assertThat(keys.warning()).isEmpty();
  }

  @Test
  void aCertificateThatIsNotValidYetIsNotTaken() throws IOException {
    KeyDirectory keys = open(Duration.ofHours(-2));
    Instant end = keys.end();
    authority.node("n1");
    keys.refresh();
    assertThat(keys.end()).isEqualTo(end);
    assertThat(keys.warning().orElseThrow()).contains("is not valid before");
  }

  @Test
  void theWarningComesWhenTheRenewalIsOverdue() throws IOException {
    assertThat(open(Duration.ofDays(334)).warning()).isEmpty();
    assertThat(open(Duration.ofDays(336)).warning().orElseThrow()).contains("is valid until");
    assertThat(open(Duration.ofDays(366)).warning().orElseThrow()).contains("has expired");
    authority.node("n1", Duration.ofDays(8));
    assertThat(open(Duration.ofDays(5)).warning()).isEmpty();
    assertThat(open(Duration.ofDays(7)).warning()).isPresent();
  }

  @Test
  void theEndOfTheAuthorityCountsToo() throws IOException {
    authority.node("n1", YEAR.multipliedBy(20));
    assertThat(open(Duration.ofDays(3640)).warning().orElseThrow()).contains("authority");
  }

  @Test
  void aNodeDoesNotStartWithAnExpiredCertificate() {
    Settings settings = TlsPlugin.with(Settings.DEFAULTS, authority.node("n1", EXPIRED));
    assertThat(Keys.validationError(settings, "n1").orElseThrow())
        .contains("synod.keys", "has expired", "synod keys");
  }

  @ParameterizedTest
  @CsvSource({"RSA, 1024", "EC, 256", "EC, 521"})
  void keysInTheOlderFormatsAreRead(String algorithm, int bits) throws Exception {
    KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
    generator.initialize(bits);
    KeyPair pair = generator.generateKeyPair();
    String pem = PemFiles.text(pair.getPrivate());
    assertThat(pem).startsWith("-----BEGIN " + algorithm + " PRIVATE KEY");
    byte[] content = pem.getBytes(StandardCharsets.US_ASCII);
    assertThat(PrivateKeys.read("key", content, "crt", pair.getPublic()))
        .isEqualTo(pair.getPrivate());
    assertThatThrownBy(() ->
        PrivateKeys.read("key", content, "crt", generator.generateKeyPair().getPublic()))
        .hasMessageContaining("does not belong");
    byte[] cut = pem.replaceFirst("\n.{7}", "\n").getBytes(StandardCharsets.US_ASCII);
    assertThatThrownBy(() -> PrivateKeys.read("key", cut, "crt", pair.getPublic()))
        .isInstanceOf(IOException.class).hasMessageContaining("key has no valid");
  }
}
