package io.synod.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Settings;
import io.synod.api.storage.Journal;
import io.synod.api.transport.PeerAddress;
import io.synod.host.directory.HostEntry;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class HostRecordsTest {
  private final List<Journal.SyncListener> syncs = new ArrayList<>();
  private final List<Object> posted = new ArrayList<>();

  private HostRecords records() {
    Journal journal = stub(Journal.class, (self, method, arguments) -> {
      if (arguments[0] instanceof Journal.SyncListener listener) {
        syncs.add(listener);
      }
      return 1L;
    });
    HostEntry.Profile profile = new HostEntry.Profile(NodeId.of("h1"), 1,
        new PeerAddress("localhost", 1), "zone", 300, new TreeMap<>());
    return new HostRecords(new HostContext(profile, new TreeMap<>(), journal, null, null, null,
        null, Settings.DEFAULTS,
        stub(HostContext.Environment.class, (self, method, task) -> posted.add(task[0]))));
  }

  private static <T> T stub(Class<T> type, InvocationHandler calls) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, calls));
  }

  @Test
  void aNewReplicaStartsOnlyWhenItsRecordIsDurable() {
    Runnable start = () -> {};
    records().add(new HostRecords.Created(1, "g", new Incarnation(2)), start);
    assertThat(posted).isEmpty();

    syncs.forEach(sync -> sync.durable(1));
    assertThat(posted).containsExactly(start);
  }
}
