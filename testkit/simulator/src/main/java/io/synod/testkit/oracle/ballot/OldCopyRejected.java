package io.synod.testkit.oracle.ballot;

import io.synod.api.message.Message;
import io.synod.api.message.RegisterMessage.Nack;
import io.synod.api.message.RegisterMessage.Prepare;
import io.synod.api.message.RegisterMessage.Reply;
import io.synod.api.message.StoreCheckMessage.Mark;
import io.synod.api.message.StoreCheckMessage.StartRecorded;
import io.synod.api.model.Ballot;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.StoreStart;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.DurableRecord.OldCopy;
import io.synod.api.storage.DurableRecord.PeerStore;
import io.synod.api.storage.DurableRecord.RecentStarts;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Oracle;
import io.synod.testkit.oracle.ViolationReporter;
import io.synod.testkit.oracle.history.StoreContent;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * An old copy of a store never votes if a peer that has answered it has recorded a later start. If
 * no such peer was reachable, no node can detect the copy. All oracles still hold as long as the
 * copy is not asked for what it has lost. Once it gives a wrong answer, acknowledged writes may be
 * lost, which only this oracle permits. A store that was not replaced by an older copy is never
 * treated as one.
 */
public final class OldCopyRejected extends Oracle {
  /** The store of each node. */
  private final Map<NodeId, Incarnation> stores = new TreeMap<>();
  private final Set<List<Object>> seenStores = new LinkedHashSet<>();
  /** For each node, the start that each peer has recorded of it. */
  private final Map<NodeId, Map<NodeId, StoreStart>> recorded = new TreeMap<>();
  private final Map<NodeId, Copy> copies = new TreeMap<>();
  private final Map<NodeId, StoreContent> contents = new TreeMap<>();
  /** For a store that is an old copy, what it had before each copy was put back. */
  private final Map<NodeId, List<StoreContent>> former = new TreeMap<>();
  /** The first instance that each 1a to an old copy has asked for. */
  private final Map<Ballot, InstanceId> asked = new TreeMap<>();
  private final Runnable undetected;

  /**
   * An old copy of a store, the peers that have recorded a start which it lacks, and the peers that
   * have answered it. Only the replay shows what it has, because a copy includes unforced records.
   */
  private record Copy(Map<NodeId, StoreStart> later, Set<NodeId> answered) {}

  /**
   * Reports to {@code reporter}; must see a message before other oracles do.
   *
   * @param undetected called when an old copy that no node could detect gives a wrong answer:
   *     writes may be lost
   */
  public OldCopyRejected(ViolationReporter reporter, Runnable undetected) {
    super(reporter);
    this.undetected = undetected;
  }

  /** Whether that peer or witness has recorded a start of the node's current store. */
  public boolean isKnownTo(NodeId node, NodeId peer) {
    return recorded.containsKey(node) && recorded.get(node).containsKey(peer);
  }

  /** The store of that node was replaced by an older copy. */
  public void putBack(NodeId node) {
    forgetsPeers(node);
    Map<NodeId, StoreStart> later = new TreeMap<>(recorded.getOrDefault(node, Map.of()));
    later.values().removeIf(StoreStart.NONE::equals);
    former.computeIfAbsent(node, id -> new ArrayList<>()).add(contents.get(node));
    contents.put(node, new StoreContent());
    copies.put(node, new Copy(later, new TreeSet<>()));
  }

  /** The store of that node was deleted; the next one is a new store. */
  public void emptied(NodeId node) {
    stores.remove(node);
    forgetsPeers(node);
    copies.remove(node);
    former.remove(node);
    recorded.remove(node);
  }

  /** What that node had recorded of its peers is lost, unless it finds it in its journal. */
  private void forgetsPeers(NodeId node) {
    recorded.values().forEach(known -> known.remove(node));
    copies.values().forEach(copy -> copy.later().remove(node));
  }

  @Override
  public void recovered(NodeRun run, DurableRecord record) {
    contents.get(run.node()).add(record);
    if (record instanceof PeerStore peer && peer.store().equals(stores.get(peer.node()))) {
      recorded.computeIfAbsent(peer.node(), id -> new TreeMap<>())
          .put(run.node(), peer.mark().start());
    } else if (record instanceof RecentStarts starts && copies.containsKey(run.node())) {
      copies.get(run.node()).later().values().removeAll(starts.starts());
    }
  }

  @Override
  public void started(NodeRun run) {
    if (seenStores.add(List.of(run.node(), run.incarnation()))
        && former.containsKey(run.node()) && stores.containsKey(run.node())) {
      emptied(run.node()); // the copy of a host is older than this replica, which is made again
    }
    // A crash may end the replay early, so the content of the same disk is kept.
    if (!run.incarnation().equals(stores.put(run.node(), run.incarnation()))) {
      contents.put(run.node(), new StoreContent());
    }
    Copy copy = copies.get(run.node());
    if (copy != null) {
      copy.answered().clear();
    }
  }

  @Override
  public void forced(NodeRun run, DurableRecord record) {
    contents.get(run.node()).add(record);
    if (record instanceof OldCopy found && !former.containsKey(run.node())) {
      violated(
          "the store of " + run.node() + " is not rolled back",
          run + " treats it as rolled back, because of " + found.peer());
    }
  }

  @Override
  public void received(NodeRun to, NodeId from, Message message) {
    Copy copy = copies.get(to.node());
    if (copy != null && message instanceof Mark) {
      copy.answered().add(from);
    }
  }

  @Override
  public void sent(NodeRun from, NodeId to, Message message) {
    answers(from.node(), to, message);
  }

  @Override
  public void passiveSaid(NodeId passive, NodeRun to, Message message) {
    answers(passive, to.node(), message);
  }

  /** A late answer to a store that was deleted says nothing about the next one. */
  private void answers(NodeId peer, NodeId node, Message message) {
    if (message instanceof StartRecorded done && done.store().equals(stores.get(node))) {
      recorded.computeIfAbsent(node, id -> new TreeMap<>()).put(peer, done.start());
    }
  }

  @Override
  public void queued(NodeRun from, NodeId to, Message message) {
    if (message instanceof Prepare prepare && former.containsKey(to)) {
      asked.merge(prepare.ballot(), prepare.from(), (a, b) -> a.before(b) ? a : b);
    } else if (message instanceof Reply reply && !(message instanceof Nack)
        && former.containsKey(from.node())) {
      Copy copy = copies.remove(from.node());
      if (copy != null) {
        judgeFirstVote(from, copy);
      }
      InstanceId first = asked.getOrDefault(reply.ballot(), InstanceId.NONE);
      if (former.get(from.node()).stream().anyMatch(lost -> lost.contradicts(reply, first))) {
        undetected.run();
      }
    }
  }

  private void judgeFirstVote(NodeRun from, Copy copy) {
    former.get(from.node()).removeIf(lost -> lost.isWithin(contents.get(from.node())));
    copy.later().keySet().retainAll(copy.answered());
    copy.later().forEach((peer, start) -> violated(
        peer + " has recorded start " + start + " of " + from.node() + ", and has answered it",
        from + " votes with a rolled-back store, which lacks that start"));
  }
}
