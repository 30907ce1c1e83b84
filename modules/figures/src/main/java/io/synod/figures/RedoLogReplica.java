package io.synod.figures;

import io.synod.figures.Answers.Ack;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Lampson's "Complex updates": acceptors log the updates of a transaction one by one, and consensus
 * decides only its commit. An update appends to a list. Each replica also answers old reads.
 */
final class RedoLogReplica implements Receiver {
  /** The state after n transactions, and the time at which the last of them was submitted. */
  record OldRead(List<Object> state, int n, long time) {}

  private record Commit(long id, int updates, long time) {}

  private record Update(Commit of, int position, Object value) {}

  private record Decided(int n, Commit commit) {}

  private record CatchUp(int n) {}

  private record Fetch(long id) {}

  private record InInstance(int n, Object message) {}

  private final Channels channels;
  private final Map<Long, Map<Integer, Update>> log = new TreeMap<>(); // stable
  private final TreeMap<Integer, Commit> commits = new TreeMap<>(); // stable
  private final Map<Integer, PollingProposer> instances = new TreeMap<>();
  private final Answers logged = new Answers();
  private final List<Object> state = new ArrayList<>();
  private int applied;

  RedoLogReplica(Channels channels) {
    this.channels = channels;
  }

  /** Tries once to commit one or more updates under a new id; reads show the outcome. */
  void submit(long id, List<?> updates, long now) {
    Commit commit = new Commit(id, updates.size(), now);
    for (int i = 0; i < updates.size(); i++) {
      channels.sendToAll(new Update(commit, i, updates.get(i)));
    }
    logged.await(commit, channels::majority, () -> {
      int n = applied + 1;
      instance(n).propose(id, commit, (decided, v) -> {
        if (decided) {
          channels.sendToAll(new Decided(n, (Commit) v));
        }
      });
    });
  }

  OldRead read() {
    return new OldRead(List.copyOf(state), applied, applied == 0 ? 0 : commits.get(applied).time());
  }

  /** Redoes the log after a crash, and asks for what the others have decided since. */
  void recover() {
    logged.forget();
    instances.values().forEach(PollingProposer::recover);
    state.clear();
    applied = 0;
    redo();
    channels.sendToAll(new CatchUp(applied));
  }

  @Override
  public void receive(int from, Object message) {
    if (message instanceof Update m) {
      updates(m.of().id()).put(m.position(), m);
      if (isLogged(m.of())) {
        channels.send(from, new Ack(m.of(), 0, null));
      }
    } else if (message instanceof Decided m) {
      commits.put(m.n(), m.commit());
      if (!isLogged(m.commit())) {
        channels.sendToAll(new Fetch(m.commit().id()));
      }
    } else if (message instanceof Fetch m) {
      updates(m.id()).values().forEach(update -> channels.send(from, update));
    } else if (message instanceof CatchUp m) {
      commits.tailMap(m.n() + 1).forEach((n, c) -> channels.send(from, new Decided(n, c)));
    } else if (message instanceof InInstance m) {
      instance(m.n()).receive(from, m.message());
    } else {
      logged.receive(from, message);
    }
    redo();
  }

  private void redo() {
    while (commits.containsKey(applied + 1) && isLogged(commits.get(applied + 1))) {
      applied++;
      updates(commits.get(applied).id()).values().forEach(update -> state.add(update.value()));
    }
  }

  private boolean isLogged(Commit commit) {
    return updates(commit.id()).size() == commit.updates();
  }

  private Map<Integer, Update> updates(long id) {
    return log.computeIfAbsent(id, key -> new TreeMap<>());
  }

  private PollingProposer instance(int n) {
    return instances.computeIfAbsent(
        n, key -> new PollingProposer(channels.wrapping(m -> new InInstance(n, m))));
  }
}
