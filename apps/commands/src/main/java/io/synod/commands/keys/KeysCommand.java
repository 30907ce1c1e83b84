package io.synod.commands.keys;

import io.synod.api.model.NodeId;
import io.synod.commands.cli.CommandFailedException;
import io.synod.commands.cli.ExitCodes;
import io.synod.commands.cli.IoErrors;
import io.synod.commands.cli.JsonLine;
import io.synod.security.Account;
import io.synod.security.Identity;
import io.synod.security.Role;
import io.synod.security.SecretFiles;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** {@code synod keys}: creates the certificates of a cluster. */
@Command(name = "keys", sortOptions = false, mixinStandardHelpOptions = true,
    description = {"Creates the certificates of a cluster: first an authority, then one certificate"
        + " for each node and user.",
      "The directory has the key of the authority: keep it on one machine, and copy to each node"
        + " or client only its own subdirectory."},
    footer = {"", "Example: synod keys init --dir keys && synod keys node --dir keys n1 n2 n3"})
public final class KeysCommand implements Callable<Integer> {
  @Spec
  private CommandSpec spec;

  @Option(names = "--dir", paramLabel = "DIR", scope = ScopeType.INHERIT, defaultValue = "keys",
      description = "directory of the authority; default: keys")
  private Path directory;

  @Option(names = "--days", paramLabel = "N", scope = ScopeType.INHERIT, defaultValue = "365",
      description = "how long the certificates of nodes and users are valid; default: 365")
  private int days;

  @Option(names = "--json", scope = ScopeType.INHERIT,
      description = "prints one JSON object as the last line")
  private boolean json;

  @Override
  public Integer call() {
    throw CommandFailedException.usage(
        "keys needs a subcommand: init, node or user; see synod keys --help");
  }

  @Command(name = "init", sortOptions = false, mixinStandardHelpOptions = true,
      description = "Creates the authority that signs all certificates of a cluster.",
      footer = {"", "Example: synod keys init --dir keys"})
  int init() {
    return creating(() -> {
      CertificateAuthority.create(directory);
      return List.of(directory);
    });
  }

  @Command(name = "node", sortOptions = false, mixinStandardHelpOptions = true,
      description = {"Creates the certificates of nodes, or renews them.",
        "Redis clients and browsers also check the host. So append the names and IP addresses at"
            + " which they reach the node."},
      footer = {"", "Example: synod keys node --dir keys n1@db1.example.com,10.0.0.1 n2"})
  int node(
      @Option(names = "--admin", description = "also names the node as a user with the role admin,"
          + " so that it can add itself; that role outlasts its membership") boolean admin,
      @Parameters(arity = "1..*", paramLabel = "ID[@HOST,…]",
          description = "ids of nodes (synod.node), and their hosts") List<String> nodes) {
    return creating(() -> {
      CertificateAuthority authority = CertificateAuthority.open(directory);
      List<Path> created = new ArrayList<>();
      for (String node : nodes) {
        String[] parts = node.split("@", 2);
        String id = name(parts[0]);
        created.add(authority.issue(Identity.node(id),
            parts.length == 1 ? List.of() : List.of(parts[1].split(",")), Duration.ofDays(days),
            admin ? List.of(new Identity(Role.ADMIN, id).uri()) : List.of()));
      }
      return created;
    });
  }

  @Command(name = "user", sortOptions = false, mixinStandardHelpOptions = true,
      description = "Creates or renews the certificate of a user. It can also create a password.",
      footer = {"", "Example: synod keys user --dir keys --role admin --password alice"})
  int user(
      @Option(names = "--role", defaultValue = "write", paramLabel = "read|write|admin",
          description = "what the user may do; write includes read, admin includes both;"
              + " default: write") String role,
      @Option(names = "--password", description = "also creates a password, for Redis clients, in"
          + " the file users of the directory (synod.users)") boolean password,
      @Option(names = "--delete", description = "marks the user as deleted in the file users, so"
          + " that nodes with this file refuse the password and all certificates") boolean delete,
      @Parameters(paramLabel = "NAME", description = "the name of the user") String name) {
    Role granted = Role.labelled(role).filter(one -> one != Role.NODE).orElseThrow(() ->
        CommandFailedException.usage("--role is read, write or admin, not '" + role + "'"));
    if (delete && password) {
      throw CommandFailedException.usage("--delete contradicts --password: leave out one of them");
    }
    return creating(
        () -> delete ? delete(name(name)) : create(new Identity(granted, name(name)), password));
  }

  private Path users() {
    return directory.resolve("users");
  }

  private List<Path> create(Identity user, boolean password)
      throws IOException, GeneralSecurityException {
    Optional<Account> before = Optional.ofNullable(UsersFile.read(users()).get(user.name()));
    if (before.filter(Account::isDeleted).isPresent()) {
      throw new IOException(user.name() + " is deleted, and the earlier certificates would be valid"
          + " again: choose another name, or remove the line from " + users());
    }
    Path own = CertificateAuthority.open(directory)
        .issue(user, List.of(), Duration.ofDays(days), password || before.isPresent());
    if (password) {
      String secret = Account.newPassword();
      UsersFile.put(users(), user.name(), Account.of(user.role(), secret));
      spec.commandLine().getOut().println("the password of " + user.name() + " is " + secret);
      return List.of(own, users());
    }
    before.map(Account::role).filter(role -> !role.includes(user.role())).ifPresent(role ->
        spec.commandLine().getErr().println("synod: warning: the certificate gives only the role "
            + role.label() + ", which " + user.name() + " has in " + users()
            + "; add --password to change it"));
    return List.of(own);
  }

  private List<Path> delete(String name) throws IOException {
    if (!UsersFile.read(users()).containsKey(name) && !PemFiles.hasUser(directory, name)) {
      throw new IOException("there is no user " + name + " in " + directory);
    }
    UsersFile.put(users(), name, Account.DELETED);
    return List.of(users());
  }

  private static String name(String text) {
    try {
      return NodeId.of(text).name();
    } catch (IllegalArgumentException e) {
      throw CommandFailedException.usage(e.getMessage(), e);
    }
  }

  /** Creates files and returns the directories that have them. */
  private interface Creation {
    List<Path> run() throws IOException, GeneralSecurityException;
  }

  private int creating(Creation creation) {
    if (days < 1) {
      throw CommandFailedException.usage("--days must be at least 1");
    }
    if (Files.exists(directory) && !Files.isDirectory(directory)) {
      throw CommandFailedException.usage("--dir " + directory + ": this is not a directory");
    }
    try {
      List<String> files = creation.run().stream().map(Path::toString).toList();
      if (json) {
        new JsonLine().put("files", files).print(spec.commandLine().getOut());
      } else {
        files.forEach(file -> spec.commandLine().getOut().println("created " + file));
        spec.commandLine().getOut().flush();
      }
      return ExitCodes.DONE;
    } catch (AccessDeniedException e) {
      throw CommandFailedException.failed(SecretFiles.refusal(Path.of(e.getFile())), e);
    } catch (IOException | GeneralSecurityException e) {
      throw CommandFailedException.failed(IoErrors.withFile(e), e);
    }
  }
}
