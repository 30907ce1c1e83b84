package io.synod.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lists of files come from peers and backups. */
class ManifestTest {
  private static final String HASH = "0".repeat(64);

  /** With these entries, which nothing has checked. */
  private static byte[] listOf(String... entries) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    out.write(Manifest.of(List.of(), List.of("d")).bytes());
    for (String entry : entries) {
      out.writeUTF(entry);
      if (!entry.endsWith("/")) {
        out.writeLong(1);
        out.writeUTF(HASH);
      }
    }
    return ByteBuffer.wrap(bytes.toByteArray()).putInt(Manifest.HEAD - Integer.BYTES, out.size())
        .array();
  }

  @Test
  void filesMayBeInListedDirectories() throws IOException {
    assertThat(Manifest.parse(listOf("d/e/", "d/e/f", "g")).files()).map(SnapshotFile::name)
        .containsExactly("d/e/f", "g");
  }

  @ParameterizedTest
  @ValueSource(strings = {"../x", "d/../../x", "../", "d/../", "/x", "/", "d//x", "d/./x", "d\\..",
      "c:/x", "", "d", "d/", "unlisted/x"})
  void noPathLeavesTheSnapshotOrCollides(String entry) {
    assertThatThrownBy(() -> Manifest.parse(listOf(entry)))
        .isInstanceOf(DamagedCopyException.class);
  }
}
