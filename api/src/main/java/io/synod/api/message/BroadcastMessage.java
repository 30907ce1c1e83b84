package io.synod.api.message;

import io.synod.api.MayGrow;
import io.synod.api.model.Ballot;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Value;
import java.util.List;

/**
 * Messages of total order broadcast: decisions, and catch-up from any peer.
 * <pre>
 * leader --- Decided ------&gt; all
 * all    --- NodeProgress -&gt; all (periodic)
 * behind --- FetchDecisions -----&gt; peer --- Decisions | SnapshotOffer ---&gt;
 * behind --- FetchSnapshotChunk -&gt; peer --- SnapshotChunk ---&gt;
 * </pre>
 *
 * <p>Later releases may add kinds.
 */
@MayGrow
public sealed interface BroadcastMessage extends Message {
  /**
   * Everything ≤ {@code upTo} is chosen. An acceptor that voted in {@code ballot} has the chosen
   * values: they are its votes in that ballot.
   */
  record Decided(Ballot ballot, InstanceId upTo) implements BroadcastMessage {}

  /**
   * The progress of the sender. It can send the decisions from {@code retained} to {@code decided}
   * to a peer. The message also names its store, and the highest era that it knows to be active.
   * A passive acceptor has no decisions, and has deleted its votes below {@code retained}.
   */
  record NodeProgress(
      InstanceId decided, InstanceId retained, Incarnation incarnation, Era active)
      implements BroadcastMessage {}

  /** UPDATE, sent by a node that is behind: asks for the decisions from {@code from} on. */
  record FetchDecisions(InstanceId from, int maxBytes) implements BroadcastMessage {}

  /**
   * UPDATE: decisions of consecutive instances, and the last instance that the sender has decided.
   * None of them was chosen in a ballot above {@code ballot}.
   */
  record Decisions(Ballot ballot, InstanceId first, List<Value> values, InstanceId decided)
      implements BroadcastMessage {
    /** Copies the list. */
    public Decisions {
      values = List.copyOf(values);
    }

    @Override
    public long payloadBytes() {
      return Payloads.of(values);
    }
  }

  /**
   * The requested decisions are no longer in memory. The receiver can fetch a snapshot up to
   * {@code last} instead; no decision in it was chosen in a ballot above {@code ballot}.
   */
  record SnapshotOffer(Ballot ballot, InstanceId last, long length) implements BroadcastMessage {}

  /** Asks for the offer of a snapshot beyond that instance, in the place of any decisions. */
  record FetchSnapshot(InstanceId after) implements BroadcastMessage {}

  /**
   * Asks for a part of the snapshot up to {@code last}; may be repeated, and resumed at any offset.
   */
  record FetchSnapshotChunk(InstanceId last, long offset, int maxBytes)
      implements BroadcastMessage {}

  /**
   * A part of that snapshot; {@code length} is the length of the whole snapshot. Empty if the
   * snapshot no longer exists.
   */
  record SnapshotChunk(InstanceId last, long length, long offset, byte[] bytes)
      implements BroadcastMessage {
    @Override
    public long payloadBytes() {
      return bytes.length;
    }
  }
}
