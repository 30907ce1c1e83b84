package io.synod.integration.docs;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** A reader follows pages of the documentation in an empty directory. */
@Tag("docs")
abstract class PageTest {
  @TempDir
  Path directory;
  ReaderShell shell;

  @BeforeEach
  void openShell() {
    shell = new ReaderShell(directory);
  }

  @AfterEach
  void closeShell() {
    if (shell != null) {
      shell.close();
    }
  }

  /** Starts the example hosts with empty directories, as "Restore shards" in docs/redis.md says. */
  void startHostsForARestore(int hosts, String options) {
    for (int i = 1; i <= hosts; i++) {
      shell.run("./synod server --config examples/hosts/h" + i + ".properties " + options
          + " -D synod.kv.restore=true -D synod.data=data/new-h" + i + " &");
    }
  }
}
