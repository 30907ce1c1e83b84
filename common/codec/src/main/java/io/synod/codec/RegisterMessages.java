package io.synod.codec;

import io.synod.api.message.RegisterMessage.Accept;
import io.synod.api.message.RegisterMessage.Accepted;
import io.synod.api.message.RegisterMessage.BallotStarted;
import io.synod.api.message.RegisterMessage.ConfirmLeadership;
import io.synod.api.message.RegisterMessage.LeadershipConfirmed;
import io.synod.api.message.RegisterMessage.Nack;
import io.synod.api.message.RegisterMessage.Prepare;
import io.synod.api.message.RegisterMessage.Promise;
import io.synod.api.message.RegisterMessage.ReadLeaseGranted;
import io.synod.api.message.RegisterMessage.RelayedAccept;
import io.synod.api.message.RegisterMessage.RequestReadLease;
import io.synod.api.message.RegisterMessage.StartBallot;

/** Reads and writes the messages of the register. */
final class RegisterMessages {
  private RegisterMessages() {}

  static void register(TypeRegistry registry) {
    reading(registry);
    writing(registry);
    confirming(registry);
    leasing(registry);
  }

  private static void reading(TypeRegistry registry) {
    registry.add(WireIds.PREPARE, Prepare.class,
        (out, m) -> {
          out.ballot(m.ballot());
          out.era(m.era());
          out.instance(m.from());
        },
        in -> new Prepare(in.ballot(), in.era(), in.instance()));
    registry.add(WireIds.PROMISE, Promise.class,
        (out, m) -> {
          out.ballot(m.ballot());
          out.incarnation(m.incarnation());
          out.writeBoolean(m.firstStore());
          out.instance(m.firstVote());
          out.instance(m.decidedBelow());
          out.era(m.active());
          out.era(m.adopted());
          out.configurations(m.configurations());
          out.votes(m.votes());
        },
        in -> new Promise(
            in.ballot(), in.incarnation(), in.flag(), in.instance(), in.instance(), in.era(),
            in.era(), in.configurations(), in.votes()));
    registry.add(WireIds.START_BALLOT, StartBallot.class,
        (out, m) -> {
          out.phase1c(m.phase1c());
          out.writeByte(m.votesToAll() ? 1 : 0);
        },
        in -> new StartBallot(in.phase1c(), in.flag()));
    registry.add(WireIds.BALLOT_STARTED, BallotStarted.class,
        (out, m) -> {
          out.ballot(m.ballot());
          out.incarnation(m.incarnation());
          out.instance(m.durablePrefix());
        },
        in -> new BallotStarted(in.ballot(), in.incarnation(), in.instance()));
  }

  private static void writing(TypeRegistry registry) {
    registry.add(WireIds.ACCEPT, Accept.class,
        RegisterMessages::writeAccept, RegisterMessages::readAccept);
    registry.add(WireIds.RELAYED_ACCEPT, RelayedAccept.class,
        (out, m) -> {
          writeAccept(out, m.accept());
          out.nodes(m.onward());
        },
        in -> new RelayedAccept(readAccept(in), in.nodes()));
    registry.add(WireIds.ACCEPTED, Accepted.class,
        (out, m) -> {
          out.ballot(m.ballot());
          out.incarnation(m.incarnation());
          out.instance(m.upTo());
        },
        in -> new Accepted(in.ballot(), in.incarnation(), in.instance()));
  }

  private static void writeAccept(WireOutput out, Accept accept) {
    out.ballot(accept.ballot());
    out.instance(accept.first());
    out.values(accept.values());
    out.instance(accept.decided());
  }

  private static Accept readAccept(WireInput in) {
    return new Accept(in.ballot(), in.instance(), in.values(), in.instance());
  }

  private static void confirming(TypeRegistry registry) {
    registry.add(WireIds.CONFIRM_LEADERSHIP, ConfirmLeadership.class,
        (out, m) -> {
          out.ballot(m.ballot());
          out.any(m.round());
        },
        in -> new ConfirmLeadership(in.ballot(), in.any()));
    registry.add(WireIds.LEADERSHIP_CONFIRMED, LeadershipConfirmed.class,
        (out, m) -> {
          out.ballot(m.ballot());
          out.incarnation(m.incarnation());
          out.any(m.round());
        },
        in -> new LeadershipConfirmed(in.ballot(), in.incarnation(), in.any()));
    registry.add(WireIds.NACK, Nack.class,
        (out, m) -> {
          out.ballot(m.ballot());
          out.incarnation(m.incarnation());
          out.ballot(m.promised());
        },
        in -> new Nack(in.ballot(), in.incarnation(), in.ballot()));
  }

  private static void leasing(TypeRegistry registry) {
    registry.add(WireIds.REQUEST_READ_LEASE, RequestReadLease.class,
        (out, m) -> {
          out.ballot(m.ballot());
          out.number(m.number());
          out.number(m.nanos());
        },
        in -> new RequestReadLease(in.ballot(), in.number(), in.number()));
    registry.add(WireIds.READ_LEASE_GRANTED, ReadLeaseGranted.class,
        (out, m) -> {
          out.ballot(m.ballot());
          out.incarnation(m.incarnation());
          out.number(m.number());
        },
        in -> new ReadLeaseGranted(in.ballot(), in.incarnation(), in.number()));
  }
}
