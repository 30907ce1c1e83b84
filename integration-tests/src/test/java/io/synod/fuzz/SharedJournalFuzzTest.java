package io.synod.fuzz;

import io.synod.api.storage.StorageException;
import io.synod.host.journal.SharedRecord;
import io.synod.testkit.fuzz.Fuzz;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SharedJournalFuzzTest {
  /** One record of each kind, as version 1 stores them. */
  private static final List<byte[]> RECORDS = Stream.of(
      "0100" + "0000000000000007" + "cafe",
      "0101" + "001fffffffffffff" + "cafe",
      "0102" + "0000000000000007" + "0000000000000009",
      "0103" + "0000000000000007",
      "0104" + "0000000000000000",
      "0105" + "0000000000000001" + "0000000000000003",
      "0106" + "0000000000000009" + "0102" + "0000000000000007" + "0000000000000005")
      .map(HexFormat.of()::parseHex).toList();

  @Test
  void aChangedRecordIsReadOrRefused() throws Exception {
    new Fuzz(Long.getLong("seed", 1), RECORDS).check(5_000, input -> {
      SharedRecord record = SharedRecord.decode(ByteBuffer.wrap(input));
      if (record.kind() == SharedRecord.Kind.COPY) {
        record.original();
      }
    }, StorageException.class);
  }
}
