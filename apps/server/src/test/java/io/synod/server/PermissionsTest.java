package io.synod.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.synod.testkit.cluster.NodeAddresses;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** These tests must not be tagged slow, because CI runs only the quick ones as an ordinary user. */
class PermissionsTest {
  private final StringWriter err = new StringWriter();

  @TempDir
  private Path directory;

  @Test
  void aFileOfAnotherUserIsNamedWithTheOwnerThatItNeeds() throws IOException {
    assertThat(run("keys", "init", "--dir", directory.toString())).isZero();
    assertThat(run("keys", "node", "--dir", directory.toString(), "n1")).isZero();
    Path users = write("users", "");
    Path config = write("n1.properties", "synod.node = n1\nsynod.members = n1@127.0.0.1:7371\n"
        + "synod.data = data\nsynod.keys = " + directory.resolve("n1") + "\nsynod.users = "
        + users + "\n");
    assertThat(run("check-config", config.toString())).as(err.toString()).isZero();
    for (Path secret : List.of(directory.resolve("n1/tls.key"), users, config)) {
      Set<PosixFilePermission> before = Files.getPosixFilePermissions(secret);
      Files.setPosixFilePermissions(secret, Set.of());
      assumeFalse(Files.isReadable(secret), "root can read all files");
      assertThat(run("check-config", config.toString())).isEqualTo(2);
      assertThat(err.toString()).contains(System.getProperty("user.name"), secret + ": this user"
          + " must own the file");
      Files.setPosixFilePermissions(secret, before);
    }
  }

  @Test
  @Timeout(60) // a server that starts would run on
  void aDirectoryThatMayNotBeWrittenIsNamed() throws IOException {
    Path locked = Files.createDirectory(directory.resolve("locked"));
    assertThat(locked.toFile().setWritable(false)).isTrue();
    assumeFalse(Files.isWritable(locked), "this user may write everywhere: nothing was tested");
    NodeAddresses node = NodeAddresses.free(1).get(0);
    Path config = write("n1.properties", "synod.node = n1\nsynod.members = n1@" + node.listen()
        + "\nsynod.resp.listen = " + node.redis() + "\nsynod.admin.listen = " + node.admin());

    assertThat(run("server", "--config", config.toString(), "-D", "synod.data=" + locked)).isOne();
    assertThat(err.toString()).hasLineCount(1).startsWith("synod: ")
        .contains(locked.toString(), "give the node a directory that it may write to");
  }

  private int run(String... args) {
    err.getBuffer().setLength(0);
    return Main.commandLineFor(args).setErr(new PrintWriter(err, true)).execute(args);
  }

  private Path write(String name, String text) throws IOException {
    return Files.writeString(directory.resolve(name), text);
  }
}
