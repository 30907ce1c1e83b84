package io.synod.api.message;

import io.synod.api.MayGrow;
import io.synod.api.model.ClusterId;
import io.synod.api.model.Incarnation;
import io.synod.api.model.LogPoint;
import io.synod.api.model.NodeId;
import io.synod.api.model.StoreMark;
import io.synod.api.model.StoreStart;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Messages with which a store finds out whether it may vote. An empty store asks whether its node
 * was a member before: peers record durably which incarnation they met first under an id, and
 * refuse another one. A store that was started before asks whether it is an old copy: peers record
 * its last start durably, and remember what it has answered.
 * <pre>
 * empty     --- AnnounceStore --&gt; peer --- KnownStore ---&gt;
 * restarted --- RequestMark ----&gt; peer --- Mark ---&gt;
 * restarted --- RecordStart ----&gt; peer --- StartRecorded | Mark ---&gt;
 * </pre>
 *
 * <p>Later releases may add kinds.
 */
@MayGrow
public sealed interface StoreCheckMessage extends Message {
  /**
   * Announces the sender's store, and asks whether the receiver knows another one under the same
   * id.
   */
  record AnnounceStore(Incarnation incarnation) implements StoreCheckMessage {}

  /**
   * Answers the announcement of an unknown store. The first members need equal values for these
   * settings; the message contains the sender's values by key.
   */
  record CompareSettings(SortedMap<String, String> values) implements StoreCheckMessage {
    /** Copies the values. */
    public CompareSettings {
      values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
    }
  }

  /** The settings are equal. Otherwise the node that compares them does not start. */
  record SettingsEqual() implements StoreCheckMessage {}

  /**
   * RECOVERED (Deconstructing Paxos, figure 15): the sender's store {@code lost}, as configurations
   * name it, has lost its memory and no longer answers.
   */
  record StoreLost(Incarnation lost) implements StoreCheckMessage {}

  /**
   * The incarnation that the sender has recorded for the receiver's id. It is on disk before this
   * is sent.
   */
  record KnownStore(Incarnation asked, Incarnation known) implements StoreCheckMessage {}

  /**
   * Tells a node that does not know it which cluster the sender's store belongs to; log format 4.
   *
   * @param recognized the receiver's store, if the sender knows that it is of this cluster;
   *     otherwise a placeholder
   */
  record AnnounceCluster(ClusterId cluster, Incarnation store, Incarnation recognized)
      implements StoreCheckMessage {}

  /** Messages about the settings of running nodes; log format 3. Later releases may add kinds. */
  @MayGrow
  sealed interface SettingsMessage extends StoreCheckMessage {}

  /**
   * The settings with which the sender runs, by key; sent after each start.
   *
   * @param stored whether its store has recorded the register and the source of configurations
   * @param asks whether the receiver shall answer with its own settings
   */
  record RunningSettings(SortedMap<String, String> values, boolean stored, boolean asks)
      implements SettingsMessage {
    /** Copies the values. */
    public RunningSettings {
      values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
    }
  }

  /**
   * A heartbeat of the election that all members use while their own elections differ.
   *
   * @param first whether the sender has just begun to use that election
   * @param differs whether the sender itself knows of a member with another election
   */
  record CommonHeartbeat(ElectionMessage.Alive alive, boolean first, boolean differs)
      implements SettingsMessage {
    /** Whether the sender has left that election. */
    public boolean withdraws() {
      return alive.epochs().isEmpty();
    }
  }

  /** Messages about a store that was started before. Later releases may add kinds. */
  @MayGrow
  sealed interface RestartMessage extends StoreCheckMessage {}

  /** Messages that compare the decided logs of two replicas. Later releases may add kinds. */
  @MayGrow
  sealed interface LogComparisonMessage extends StoreCheckMessage {}

  /**
   * The log that the sender's store holds, up to {@code applied}, with its digest. With
   * {@code answer}, the receiver sends the same about its own log.
   */
  record LogState(Incarnation store, StoreStart start, LogPoint applied, boolean answer)
      implements LogComparisonMessage {}

  /**
   * The receiver's log differs from the sender's log. The nodes {@code alike} have the same log as
   * the sender.
   */
  record LogDiffers(LogPoint at, List<NodeId> alike) implements LogComparisonMessage {
    /** Copies the list. */
    public LogDiffers {
      alike = List.copyOf(alike);
    }
  }

  /**
   * Asks what the receiver remembers about the sender's store. {@code question} is a random number
   * that the answer repeats, so that no other node can forge the answer.
   */
  record RequestMark(Incarnation store, long question) implements RestartMessage {}

  /** What the sender remembers about the receiver's store. */
  record Mark(long question, StoreMark known) implements RestartMessage {}

  /**
   * The history of the sender's store contains {@code known}; {@code start} is its current start,
   * which is on its disk. The receiver records {@code start} unless it knows another start than
   * {@code known}.
   */
  record RecordStart(Incarnation store, StoreStart known, StoreStart start)
      implements RestartMessage {}

  /** The sender has the current start of the receiver's store on disk. */
  record StartRecorded(Incarnation store, StoreStart start) implements RestartMessage {}
}
