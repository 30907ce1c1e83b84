package io.synod.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.synod.api.replication.Limits;
import io.synod.testkit.fuzz.Fuzz;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LimitsApiTest {
  private static final Limits BEFORE = new Limits(1000, 2000, 3000, 4000);
  private static final byte[] BODY = "{\"maxResult\":2500,\"maxData\":5000}".getBytes(UTF_8);

  private static Limits after(byte[] body) {
    return LimitsApi.changed(BEFORE, LimitsApi.read(body));
  }

  @Test
  void onlyTheNamedLimitsChange() {
    assertThat(after(BODY)).isEqualTo(new Limits(1000, 2500, 3000, 5000));
  }

  @ParameterizedTest
  @ValueSource(longs = {2500 + (1L << 32), 2500 - (1L << 32)})
  void aNumberDoesNotOverflowIntoAValidLimit(long bytes) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> after(("{\"maxResult\":" + bytes + "}").getBytes(UTF_8)))
        .withMessageContaining("out of range");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      {"maxData":9000,"maxData":2000}      | 'maxData' is given twice
      {"maxData":9000,"maxData":2000} more | 'maxData' is given twice
      {"maxData":9000} more                | text follows the object
      {"maxData":9000}{"maxData":2000}     | text follows the object
      {"maxData":9000                      | ends too early (line 1
      """, quoteCharacter = '`')
  void aBodyWithoutOneClearMeaningIsRefused(String body, String cause) {
    assertThatIllegalArgumentException().isThrownBy(() -> after(body.getBytes(UTF_8)))
        .withMessageContaining(cause);
  }

  @Test
  void aBodyMayBeSavedWithAByteOrderMark() {
    String body = "\ufeff{\"maxData\": 5000}\r\n";

    assertThat(after(body.getBytes(UTF_8)).dataBytes()).isEqualTo(5000);
    assertThat(after(body.getBytes(StandardCharsets.UTF_16LE)).dataBytes()).isEqualTo(5000);
  }

  @Test
  void anyBodyIsAChangeOrIsRefusedAsAnArgument() throws Exception {
    new Fuzz(1, List.of(BODY)).check(5_000, LimitsApiTest::after, IllegalArgumentException.class);
  }
}
