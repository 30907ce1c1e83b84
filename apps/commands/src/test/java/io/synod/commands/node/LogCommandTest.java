package io.synod.commands.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.storage.file.JournalInspector.Damaged;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class LogCommandTest {
  @Test
  void aDamagedPlaceIsNamedOnce() {
    Path file = Path.of("journal.seg");
    String whole = "journal.seg is damaged at offset 8: its header is incomplete";
    assertThat(LogCommand.where(new Damaged(file, 8, whole))).isEqualTo(whole);
    assertThat(LogCommand.where(new Damaged(file, 8, "record 3 is not whole")))
        .isEqualTo("journal.seg at offset 8: record 3 is not whole");
  }
}
