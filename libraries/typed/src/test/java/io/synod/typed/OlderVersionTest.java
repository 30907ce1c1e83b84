package io.synod.typed;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.typed.ReleaseOne.Currency;
import io.synod.typed.ReleaseOne.Deposit;
import io.synod.typed.codec.Codec;
import io.synod.typed.codec.Internals;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * The file has the commands and the snapshot that the first release wrote, in this order. Never
 * change it: clusters have such logs and snapshots on their disks.
 */
class OlderVersionTest {
  private static List<byte[]> written() throws IOException {
    try (InputStream in = OlderVersionTest.class.getResourceAsStream("release-one.txt")) {
      return new String(in.readAllBytes(), StandardCharsets.US_ASCII).lines()
          .map(HexFormat.of()::parseHex).toList();
    }
  }

  @Test
  void theNewReleaseReadsLogAndSnapshotOfTheFirstOne() throws IOException {
    List<byte[]> written = written();
    List<byte[]> commands = written.subList(0, written.size() - 1);
    byte[] snapshot = written.get(written.size() - 1);
    Replica<ReleaseTwo.Bank> fromLog =
        new Replica<>(ReleaseTwo.TYPES, new ReleaseTwo.Bank(new TreeMap<>(), List.of()));
    Replica<ReleaseTwo.Bank> fromSnapshot =
        new Replica<>(ReleaseTwo.TYPES, new ReleaseTwo.Bank(new TreeMap<>(), List.of()));

    commands.forEach(fromLog::apply);
    fromSnapshot.restore(snapshot);

    for (Replica<ReleaseTwo.Bank> replica : List.of(fromLog, fromSnapshot)) {
      assertThat(replica.client().query(new ReleaseTwo.Balance("Ann"))).isEqualTo(70);
      assertThat(replica.client().query(new ReleaseTwo.Balance("Bob"))).isEqualTo(1L << 40);
      assertThat(replica.snapshot()).isEqualTo(snapshot);
    }
  }

  @Test
  void theFormatHasNotChanged() throws IOException {
    Replica<ReleaseOne.Bank> replica =
        new Replica<>(ReleaseOne.TYPES, new ReleaseOne.Bank(new TreeMap<>()));
    Codec codec = Internals.newCodec(ReleaseOne.TYPES);
    List<byte[]> now = new ArrayList<>();
    for (Deposit deposit : List.of(new Deposit("Ann", 100, Currency.EUR),
        new Deposit("Bob", 1L << 40, Currency.USD), new Deposit("Ann", -30, Currency.EUR))) {
      now.add(codec.encode(deposit));
      replica.apply(codec.encode(deposit));
    }
    now.add(replica.snapshot());

    assertThat(now.stream().map(HexFormat.of()::formatHex))
        .containsExactlyElementsOf(written().stream().map(HexFormat.of()::formatHex).toList());
  }
}
