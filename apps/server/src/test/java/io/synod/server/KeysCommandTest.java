package io.synod.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.plugin.Settings;
import io.synod.security.Accounts;
import io.synod.security.ClientCertificate;
import io.synod.security.Role;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code synod keys}, and what a node says about its certificates before it starts. */
@Tag("slow")
class KeysCommandTest {
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();
  @TempDir
  private Path directory;

  private int run(String... args) {
    err.getBuffer().setLength(0);
    return Main.commandLine()
        .setOut(new PrintWriter(out, true)).setErr(new PrintWriter(err, true)).execute(args);
  }

  private int keys(String what, String... args) {
    List<String> all = new ArrayList<>(List.of("keys", what, "--dir", keys().toString()));
    Collections.addAll(all, args);
    return run(all.toArray(String[]::new));
  }

  private Path keys() {
    return directory.resolve("keys");
  }

  /** Checks the configuration of a node that listens at this address, with these settings. */
  private int check(String listen, String... settings) throws IOException {
    Path file = directory.resolve("n1.properties");
    Files.writeString(file, "synod.node = n1\nsynod.members = n1@" + listen + ":7371\n"
        + "synod.data = data\n" + String.join("\n", settings));
    return run("check-config", file.toString());
  }

  @Test
  void aNodeWithoutCertificatesMustListenOnLoopbackAddresses() throws IOException {
    assertThat(check("127.0.0.1")).isZero();
    assertThat(check("10.0.0.1", "synod.resp.listen = 0.0.0.0:6371",
        "synod.admin.listen = [::]:8371")).isEqualTo(2);
    assertThat(err.toString()).contains("synod.listen = 10.0.0.1:7371")
        .contains("synod.resp.listen = 0.0.0.0:6371").contains("synod.admin.listen = [::]:8371")
        .contains("synod keys").contains("synod.security = none");
    assertThat(check("10.0.0.1", "synod.security = none")).isZero();
  }

  @Test
  void aNodeWithItsCertificateMayListenEverywhere() throws IOException {
    assertThat(keys("init")).isZero();
    assertThat(keys("node", "n1@db1.example,10.0.0.1", "n2")).isZero();
    assertThat(check("10.0.0.1", "synod.keys = " + keys().resolve("n1"))).isZero();
    assertThat(check("10.0.0.1", "synod.keys = " + keys().resolve("n2"))).isEqualTo(2);
    assertThat(err.toString()).contains("is not that of n1");
    assertThat(check("10.0.0.1", "synod.keys = " + directory.resolve("none"))).isEqualTo(2);
    assertThat(err.toString()).contains("ca.crt is missing");
  }

  @Test
  void anAuthorityIsNeverReplaced() throws IOException {
    assertThat(keys("init")).isZero();
    String before = Files.readString(keys().resolve("ca.key"));
    assertThat(keys("init")).isEqualTo(1);
    assertThat(Files.readString(keys().resolve("ca.key"))).isEqualTo(before);
  }

  @Test
  void aUserGetsACertificateAndOnRequestAPassword() throws IOException {
    assertThat(keys("init")).isZero();
    assertThat(keys("user", "--role", "read", "--password", "bob")).isZero();
    String password = out.toString().replaceAll("(?s).*password of bob is (\\w+).*", "$1");
    Settings settings = Settings.DEFAULTS.with(
        ServerSettings.USERS, keys().resolve("users").toString());
    try (Accounts accounts = Accounts.of(settings).orElseThrow()) {
      assertThat(accounts.logIn("bob", password.getBytes(StandardCharsets.UTF_8)).get())
          .hasValue(Role.READ);
      assertThat(accounts.logIn("bob", new byte[0]).get()).isEmpty();
    }
    assertThat(keys("user", "--role", "node", "bob")).isEqualTo(2);
    assertThat(keys("node", "bob")).isEqualTo(1);
    assertThat(err.toString()).contains("cannot both be named bob");
  }

  private List<X509Certificate> certificates(Path file) throws Exception {
    return CertificateFactory.getInstance("X.509")
        .generateCertificates(new ByteArrayInputStream(Files.readAllBytes(file))).stream()
        .map(X509Certificate.class::cast).toList();
  }

  private ClientCertificate certificateOf(String user) throws Exception {
    return ClientCertificate.of(certificates(keys().resolve(user).resolve("tls.crt")).get(0));
  }

  /** The role at a node that starts now. */
  private Optional<Role> role(ClientCertificate certificate) {
    try (Accounts accounts = Accounts.of(Settings.DEFAULTS.with(
        ServerSettings.USERS, keys().resolve("users").toString())).orElseThrow()) {
      return certificate.role(Optional.of(accounts), node -> false);
    }
  }

  @Test
  void aCertificateGivesNoMoreThanTheAccountOfItsUser() throws Exception {
    keys("init");
    keys("user", "--role", "admin", "alice");
    keys("user", "--role", "admin", "--password", "bob");
    ClientCertificate first = certificateOf("bob");
    assertThat(role(first)).hasValue(Role.ADMIN);
    keys("user", "--role", "read", "--password", "bob");
    assertThat(role(first)).hasValue(Role.READ);
    assertThat(keys("user", "--role", "write", "bob")).isZero();
    assertThat(err.toString()).contains("gives only the role read");

    Files.writeString(keys().resolve("users"), "");
    assertThat(role(first)).isEmpty();
    assertThat(role(certificateOf("bob"))).as("renewed without a new password").isEmpty();
    assertThat(role(certificateOf("alice"))).as("never had an account").hasValue(Role.ADMIN);
  }

  @Test
  void aUserWithoutAPasswordCanBeDeleted() throws Exception {
    keys("init");
    keys("user", "alice");
    assertThat(keys("user", "--delete", "alise")).isEqualTo(1);
    assertThat(keys("user", "--delete", "alice")).isZero();
    assertThat(role(certificateOf("alice"))).isEmpty();
    assertThat(keys("user", "--password", "alice")).isEqualTo(1);
    assertThat(err.toString()).contains("would be valid again");
  }

  @Test
  void aRenewalKeepsBothAuthoritiesDuringAChange() throws Exception {
    Path other = directory.resolve("other");
    run("keys", "init", "--dir", other.toString());
    keys("init");
    String first = Files.readString(keys().resolve("ca.crt"));
    String both = Files.readString(other.resolve("ca.crt")) + first;
    Path own = keys().resolve("n1/ca.crt");

    Files.writeString(keys().resolve("ca.crt"), both);
    assertThat(keys("node", "n1")).isZero();
    assertThat(certificates(own)).hasSize(2);
    certificates(keys().resolve("n1/tls.crt")).get(0)
        .verify(certificates(own).get(1).getPublicKey());

    Files.writeString(keys().resolve("ca.crt"), first);
    keys("node", "n1");
    assertThat(certificates(own)).as("after the change").hasSize(1);

    Files.writeString(own, both);
    keys("node", "n1");
    keys("node", "n1");
    assertThat(certificates(own)).as("added in the node's directory only").hasSize(2);
  }
}
