package io.synod.host;

import io.synod.api.effect.EventLog;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Settings;
import io.synod.api.storage.Journal;
import io.synod.api.transport.PeerAddress;
import io.synod.host.directory.HostEntry;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.TreeMap;

/** The context of a host whose disk and loop do nothing until the test says so. */
final class ManualHost {
  final Queue<Runnable> posted = new ArrayDeque<>();
  final HostContext context;
  private final List<Journal.SyncListener> syncs = new ArrayList<>();

  ManualHost() {
    Journal journal = stub(Journal.class, (self, method, arguments) -> {
      if (arguments[0] instanceof Journal.SyncListener listener) {
        syncs.add(listener);
      }
      return 1L;
    });
    HostEntry.Profile profile = new HostEntry.Profile(NodeId.of("h1"), 1,
        new PeerAddress("localhost", 1), "zone", 300, new TreeMap<>());
    context = new HostContext(profile, new TreeMap<>(), journal, null, null, null, EventLog.NONE,
        Settings.DEFAULTS, stub(HostContext.Environment.class,
            (self, method, task) -> posted.add((Runnable) task[0])));
  }

  private static <T> T stub(Class<T> type, InvocationHandler calls) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, calls));
  }

  void endSyncs() {
    syncs.forEach(sync -> sync.durable(1));
    syncs.clear();
  }

  void runLoop() {
    while (!posted.isEmpty()) {
      posted.remove().run();
    }
  }
}
