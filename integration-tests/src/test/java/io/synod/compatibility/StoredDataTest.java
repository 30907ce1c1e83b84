package io.synod.compatibility;

import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** What a release has stored opens, whole, in this one. */
class StoredDataTest {
  @TestFactory
  Stream<DynamicTest> theDataOfEveryReleaseOpens(@TempDir Path directory) {
    return Release.all().stream().flatMap(release -> Stream.of("file", "rocksdb", "witness")
        .map(release::dataSet).filter(DataSet::exists)
        .map(data -> dynamicTest(release + " " + data.name(), () -> {
          try (Site site = new Site(data.unpack(directory.resolve(release + data.name())))) {
            StoredKeys.startAndCheck(site, data.expected());
          }
        })));
  }
}
