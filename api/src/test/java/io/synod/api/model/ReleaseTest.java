package io.synod.api.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Properties;
import org.junit.jupiter.api.Test;

class ReleaseTest {
  private static final String HASH = "0123456789abcdef0123456789abcdef01234567";
  private static final String NOT_ARCHIVED = "$Format:%H$";

  private static Release of(String checkout, String archive) {
    Properties build = new Properties();
    build.setProperty("version", "1.2.0");
    build.setProperty("checkout", checkout);
    build.setProperty("archive", archive);
    return new Release(build);
  }

  @Test
  void aCheckoutIsNamedByItsCommitAndItsChanges() {
    assertThat(of(HASH, NOT_ARCHIVED)).hasToString("synod 1.2.0, commit 01234567");
    assertThat(of(HASH + "-dirty", NOT_ARCHIVED).commit()).isEqualTo("01234567-dirty");
  }

  @Test
  void anArchiveIsNamedByTheCommitThatItWasMadeFrom() {
    assertThat(of("f".repeat(40), HASH).commit()).isEqualTo("01234567");
  }

  @Test
  void otherSourcesHaveNoCommit() {
    assertThat(of("", NOT_ARCHIVED).commit()).isEqualTo("unknown");
    assertThat(new Release(new Properties())).hasToString("synod unknown, commit unknown");
  }
}
