package io.synod.codec;

import io.synod.api.membership.DiskState;
import io.synod.api.message.BroadcastMessage;
import io.synod.api.message.ClientMessage;
import io.synod.api.message.ReconfigMessage;
import io.synod.api.message.RegisterMessage;
import io.synod.api.message.ReplicationMessage;
import io.synod.api.model.Configuration;
import io.synod.api.model.ConsensusMode;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.model.KnownConfigurations;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadMode;
import io.synod.api.storage.DurableRecord;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The messages and records whose bytes {@code .ci/add-release} stores. */
public final class ReleaseSamples {
  private ReleaseSamples() {}

  /** All samples, and one for each constant of an enum, whose number is part of the format. */
  public static List<Object> all() {
    List<Object> all = new ArrayList<>(Samples.messages());
    all.addAll(Samples.clientMessages());
    all.addAll(Samples.records());
    all.addAll(withDistinctFields());
    Stream.of(
        each(Role.values(), role -> activated(role, ConsensusMode.FAST)),
        each(ConsensusMode.values(), mode -> activated(Role.ACCEPTOR, mode)),
        each(ReadMode.values(), mode -> new ClientMessage.Query(1, mode, Samples.AT, new byte[1])),
        each(ClientMessage.Refusal.Kind.values(),
            kind -> new ClientMessage.Refusal(kind, 1, 2, "why")),
        each(Outcome.Rejected.Reason.values(),
            reason -> new ClientMessage.Result(1, 2, new Outcome.Rejected(reason, "why"))),
        each(ReconfigMessage.Signal.values(),
            signal -> new ReconfigMessage.ChangeSignal(1, signal)),
        each(DiskState.values(), disk -> new ReconfigMessage.Notice(false, disk, List.of())),
        each(ReplicationMessage.StateHash.HashStatus.values(),
            status -> new ReplicationMessage.StateHash(Samples.AT, status, "version", "text")),
        each(ReplicationMessage.Skip.SkipStatus.values(),
            status -> new ReplicationMessage.Skip(Samples.AT, 1, status)))
        .forEach(all::addAll);
    return all;
  }

  /** A round trip does not need these; stored bytes show swapped fields only if they differ. */
  private static List<Object> withDistinctFields() {
    InstanceId one = InstanceId.of(1);
    InstanceId two = InstanceId.of(2);
    return List.of(
        new RegisterMessage.Promise(Samples.BALLOT, Samples.STORE, true, one, two, Era.ZERO,
            new Era(1), Map.of(), List.of()),
        new BroadcastMessage.Decisions(Samples.BALLOT, one, List.of(Samples.value(9)), two),
        new DurableRecord.Checkpoint(3, true, Map.of(), Samples.BALLOT, Optional.empty(), one, two,
            Era.ZERO, new KnownConfigurations(Era.ZERO, Era.ZERO, Map.of()), Samples.HIGHEST,
            Samples.AT, List.of()));
  }

  private static <E> List<Object> each(E[] constants, Function<E, Object> sample) {
    return Stream.of(constants).map(sample).toList();
  }

  private static DurableRecord activated(Role role, ConsensusMode mode) {
    URI address = URI.create(role == Role.PASSIVE ? "disk:///a" : "node://host:2");
    return new DurableRecord.Activated(new Era(2), new Configuration(
        List.of(Member.initial("n1", "host:1"),
            new Member(NodeId.of("n2"), Samples.STORE, address, role)), "majority").mode(mode));
  }
}
