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
}
