package io.synod.compatibility;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * One kind of data set: how a release writes it, and how all later ones check it. A check must go
 * on accepting what earlier versions of {@link #write} have written.
 */
interface Fixture {
  /** The name of the data set. */
  String name();

  /** Fills an empty directory; returns what {@link #check} must find there. */
  JsonNode write(Path directory) throws Exception;

  /** Opens the files, which it may change. */
  void check(Path directory, JsonNode expected) throws Exception;

  /** All kinds. */
  static List<Fixture> all() {
    List<Fixture> all = new ArrayList<>(List.of(
        new StorageFixture("file"), new StorageFixture("rocksdb"), new WitnessFixture(),
        new PassiveMembersFixture(), new MasterFixture(), new BackupFixture(), new TypedFixture(),
        new AbdFixture(), new PluginFixture(), new KeysFixture(), new MessagesFixture(),
        new ValuesFixture(), new DiskStateFixture(), new HostFixture(), new GuardsFixture()));
    all.add(new ShardsFixture());
    all.add(new ChangedGroupFixture());
    all.add(new HostBackupFixture());
    all.add(new RecordsFixture());
    all.addAll(AcceptorFixture.all());
    return all;
  }
}
