package io.synod.peers.liveness;

import io.synod.api.message.BroadcastMessage.NodeProgress;
import io.synod.api.model.InstanceId;
import java.util.function.LongSupplier;

/**
 * The observations of one peer. {@link PeerRecords} writes them, and {@link FailureDetector} says
 * what they mean.
 *
 * @param message its last message of any kind
 * @param report its last report of progress, which has waited for its disk
 * @param vote the last instance of its last vote that this node has got
 * @param owed a prefix of the log that this node had on disk then, and the peer has not reported
 * @param fitness its last report that it is fit to lead
 */
record PeerFacts(
    Moment message, Moment.With<NodeProgress> report, Moment.With<InstanceId> vote,
    Moment.With<InstanceId> owed, Moment.With<Streak> fitness, Alarms alarms,
    Attendance attendance, Lapses lapses, Link link) {
  /** Reports without a gap: the number of the last, and the time from the first to the last. */
  record Streak(long number, long nanos) {}

  /**
   * What the transport and the election say. Both can be wrong.
   *
   * @param refused when its port refused a connection, if it has sent nothing since
   * @param wronglyRefused when it was heard after that without a restart
   * @param suspected by the election, or because of a refusal
   * @param heardByFollower while it is suspected here
   * @param started its first message since its start, or since that of this node
   * @param dropout when it was last heard again after a pause or a refusal
   */
  record Alarms(Moment refused, Moment wronglyRefused, Spell suspected, Spell heardByFollower,
      Moment started, Moment dropout) {}

  /**
   * What the roll calls have found.
   *
   * @param called the last roll call; the other facts are unknown without one
   * @param away without a report, or without the store that has the vote
   * @param mute without an answer to this node as the leader
   * @param founding as an initial member whose first store still has to meet the others
   * @param failedToVote when it last counted as failed only because it was mute
   */
  record Attendance(Moment called, Spell away, Spell mute, Spell founding, Moment failedToVote) {
    void forget() {
      called.forget();
      away.end();
      mute.end();
      founding.end();
      failedToVote.forget();
    }
  }

  /**
   * What this node has seen as the leader of a cluster with a goal.
   *
   * @param suspended its last suspension, with the number of those in a row
   * @param failed when it last counted as failed, or a step for it was refused
   * @param outages the last check that it has not passed; every node makes these
   * @param isOut whether that was also the last check
   */
  record Lapses(Moment.With<Integer> suspended, Moment failed, Moment.With<Outages> outages,
      Spell isOut) {
    int recentSuspensions() {
      return suspended.age() < FailureDetector.FLAP_NANOS ? suspended.value().orElseThrow() : 0;
    }
  }

  /** Failures in a row: their number, and for how much longer it was away than back. */
  record Outages(int count, long nanos) {}

  /**
   * The large messages on the link, for {@link LinkWatch}.
   *
   * @param arriving a part of a message of the peer has arrived
   * @param receiving the peer has confirmed a part of a message of this node
   * @param sentHuge a message that may keep the peer or its disk busy for seconds
   * @param echoed when the last probe was sent that has its echo
   */
  record Link(Moment arriving, Moment receiving, Moment sentLarge, Moment sentHuge, Moment probed,
      Moment echoed) {}

  /** Whatever counts towards a suspension is measured in the time in which this node has run. */
  static PeerFacts none(LongSupplier real, LongSupplier running) {
    return new PeerFacts(
        new Moment(real), new Moment.With<>(real), new Moment.With<>(real), new Moment.With<>(real),
        new Moment.With<>(real),
        new Alarms(new Moment(real), new Moment(real), new Spell(running), new Spell(running),
            new Moment(real), new Moment(real)),
        new Attendance(new Moment(running), new Spell(running), new Spell(running),
            new Spell(running), new Moment(running)),
        new Lapses(
            new Moment.With<>(real), new Moment(real), new Moment.With<>(real), new Spell(real)),
        new Link(new Moment(real), new Moment(real), new Moment(real), new Moment(real),
            new Moment(real), new Moment(real)));
  }
}
