package io.synod.integration.docs;

import static io.synod.integration.harness.ShellWords.quoted;

import io.synod.integration.harness.ShellWords;
import io.synod.integration.packaging.PublishedArtifacts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** What a new reader has: sources that were never built, and a Maven repository without Synod. */
final class FreshCheckout {
  private final Path repository;

  FreshCheckout(Path home) throws IOException {
    repository = new PublishedArtifacts(home).repository();
  }

  /** The command after which Maven uses this repository in a shell. */
  String useRepository() {
    return "mvn() { command mvn -Dmaven.repo.local=" + quoted(repository) + " \"$@\"; }";
  }

  /** The commands that make the directory {@code sources}, and change to it. */
  List<String> enter() {
    return List.of(useRepository(), "rm -r " + quoted(repository) + "/io/synod",
        "mkdir sources && cd sources",
        "tar -C " + ShellWords.root() + " --exclude target --exclude .git -c . | tar -x");
  }
}
