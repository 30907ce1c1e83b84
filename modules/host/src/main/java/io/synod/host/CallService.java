package io.synod.host;

import io.synod.api.message.HostMessage;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.node.Health;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;
import io.synod.api.replication.ReplicatedStateMachine;
import io.synod.host.directory.Directory;
import io.synod.host.directory.Entries;
import io.synod.host.directory.GroupEntry;
import io.synod.host.directory.Verdict;
import io.synod.host.directory.Wire;
import io.synod.host.replica.ReplicaReport;
import java.io.DataInputStream;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Answers the calls of hosts, with the replica of the master if it is here. */
final class CallService {
  /** About 1 MB of reasons in one report. */
  private static final int MAX_PROBLEMS = 1_000;

  private final HostContext context;
  private final Entries entries;
  private final ReplicaTable replicas;
  private final Calls calls;
  private final Supplier<Optional<String>> shortage;
  private final BiConsumer<NodeId, HostMessage> network;
  /** Those who wait for the leader of a replica, by its number; the last call of each host. */
  private final Map<Long, Map<NodeId, Long>> awaiting = new TreeMap<>();

  CallService(HostContext context, Entries entries, ReplicaTable replicas, Calls calls,
      BiConsumer<NodeId, HostMessage> network, Supplier<Optional<String>> shortage) {
    this.shortage = shortage;
    this.entries = entries;
    this.context = context;
    this.replicas = replicas;
    this.calls = calls;
    this.network = network;
  }

  void onCall(NodeId from, HostMessage.Call call) {
    switch (call.kind()) {
      case REPORT -> report(from, call);
      case AWAIT -> await(from, call);
      case GONE -> network.accept(from, named(call).isEmpty() ? done(call.number(), new byte[0])
          : unknown(call.number(), context.self() + " still has it"));
      case CONSENT -> consent(from, call);
      case RELAY -> relay(from, call);
      default -> toMaster(from, call);
    }
  }

  /** A call that names a host is passed on, because the caller does not reach that one. */
  private void report(NodeId from, HostMessage.Call call) {
    if (call.bytes().length == 0) {
      network.accept(from, done(call.number(), report()));
      return;
    }
    Calls.decoded(call.bytes(), in -> NodeId.of(in.readUTF()))
        .filter(context.environment().liveness()::answers).ifPresentOrElse(
            other -> calls.host(other, call.kind(), new byte[0], its -> network.accept(
                from, new HostMessage.Answer(call.number(), its.status(), its.bytes()))),
            () -> network.accept(from, unknown(call.number(), "that host does not answer")));
  }

  /** A replica that sleeps has not noticed that it would reject writes. */
  private byte[] report() {
    Health space = new Health(shortage.get(), Optional.empty());
    int[] problems = new int[1];
    return Wire.encode(replicas.all(), (all, out) -> Wire.list(all, (replica, to) -> {
      ReplicaReport report = replicas.reportOf(replica).and(space);
      boolean tooMany = !report.text().isEmpty() && problems[0]++ >= MAX_PROBLEMS;
      to.writeLong(replica.copy().number());
      (tooMany ? report.saying("see the log of the host") : report).writeTo(to);
    }, out));
  }

  private Optional<LocalReplica> named(HostMessage.Call call) {
    return Calls.decoded(call.bytes(), DataInputStream::readLong).flatMap(replicas::numbered);
  }

  private void await(NodeId from, HostMessage.Call call) {
    Optional<LocalReplica> replica = named(call);
    if (replica.isEmpty()) {
      network.accept(from, unknown(call.number(), context.self() + " does not have it"));
      return;
    }
    awaiting.computeIfAbsent(replica.get().copy().number(), number -> new TreeMap<>())
        .merge(from, call.number(), (earlier, later) -> {
          network.accept(from, unknown(earlier, "it has no leader yet"));
          return later;
        });
    replicas.need(replica.get());
    reported(replica.get());
  }

  void reported(LocalReplica replica) {
    ReplicaReport report = replica.lastReport();
    if (report.hasLeader() || report.hasGivenUp()) {
      // On a busy machine a first step may be so slow that it counts as stuck.
      HostMessage.Answer.Status failure = replica.running().filter(loop -> loop.isStuck())
          .isPresent() ? HostMessage.Answer.Status.UNKNOWN : HostMessage.Answer.Status.REFUSED;
      Optional.ofNullable(awaiting.remove(replica.copy().number())).orElseGet(TreeMap::new)
          .forEach((host, call) -> network.accept(host, report.hasLeader() ? done(call, new byte[0])
              : Calls.answer(call, failure,
                  "its replica at " + context.self() + " says: " + report.text())));
    }
  }

  private void consent(NodeId from, HostMessage.Call call) {
    boolean taken = named(call).filter(LocalReplica::hasState).flatMap(replicas::need)
        .filter(loop -> !loop.isStuck() && loop.offer(
            replica -> DeletionConsent.answer(replica, call.number(), replyTo(from)),
            call.payloadBytes()))
        .isPresent();
    if (!taken) {
      network.accept(from,
          unknown(call.number(), "its state machine does not run at " + context.self()));
    }
  }

  private void relay(NodeId from, HostMessage.Call call) {
    Consumer<HostMessage.Answer> reply = replyTo(from);
    context.environment().relayed(from, call.bytes(), new Request<>() {
      @Override
      public void done(byte[] bytes) {
        reply.accept(CallService.done(call.number(), bytes));
      }

      @Override
      public void failed(RuntimeException why) {
        reply.accept(
            Calls.answer(call.number(), HostMessage.Answer.Status.REFUSED, why.getMessage()));
      }
    });
  }

  /** For other threads than the loop of the host. */
  private Consumer<HostMessage.Answer> replyTo(NodeId host) {
    return answer -> context.environment().post(() -> network.accept(host, answer));
  }

  private void toMaster(NodeId from, HostMessage.Call call) {
    Consumer<HostMessage.Answer> reply = replyTo(from);
    boolean taken = master().flatMap(LocalReplica::running).filter(loop -> !loop.isStuck()
        && loop.offer(replica -> run(call, replica.machine(), reply), call.payloadBytes()))
        .isPresent();
    if (!taken && call.kind() == HostMessage.Call.Kind.LOCAL_QUERY) {
      network.accept(from, answer(call.number(), Directory.changesIn(entries, call.bytes())));
    } else if (!taken) {
      network.accept(from, unknown(call.number(), replicas.placementServiceFailure()
          .orElseGet(() -> "the placement service does not run at " + context.self())));
    }
  }

  /** The replica of the master that is asked here; of two, the one that knows a leader. */
  Optional<LocalReplica> master() {
    return replicas.of(GroupEntry.MASTER.name()).stream()
        .filter(replica -> replica.running().isPresent())
        .max(Comparator.comparing(replica -> replica.lastReport().state()));
  }

  /** On the loop of the master's replica. */
  private static void run(
      HostMessage.Call call, ReplicatedStateMachine master, Consumer<HostMessage.Answer> reply) {
    long number = call.number();
    if (call.kind() == HostMessage.Call.Kind.COMMAND) {
      master.submit(call.bytes(), outcome -> reply.accept(answer(number, outcome)));
    } else {
      master.read(
          call.kind() == HostMessage.Call.Kind.QUERY ? ReadMode.LINEARIZABLE : ReadMode.STALE,
          InstanceId.NONE, call.bytes(), outcome -> reply.accept(answer(number, outcome)));
    }
  }

  private static HostMessage.Answer answer(long number, Outcome outcome) {
    if (outcome instanceof Outcome.Applied applied) {
      return done(number, applied.result());
    } else if (outcome instanceof Outcome.Rejected rejected) {
      boolean isFinal = rejected.reason() == Outcome.Rejected.Reason.STATE_MACHINE
          || rejected.reason() == Outcome.Rejected.Reason.TOO_LARGE;
      return isFinal ? Calls.answer(number, HostMessage.Answer.Status.REFUSED, rejected.detail())
          : unknown(number, rejected.detail());
    }
    return unknown(number, "no quorum of the placement service has answered");
  }

  private static HostMessage.Answer answer(long number, ReadOutcome outcome) {
    if (outcome instanceof ReadOutcome.Answer answer) {
      return answer(number, answer.result());
    }
    return unknown(number, "no quorum of the placement service has answered");
  }

  private static HostMessage.Answer answer(long number, byte[] ofQuery) {
    Verdict verdict = Verdict.decode(ofQuery);
    return verdict.refused()
        ? new HostMessage.Answer(number, HostMessage.Answer.Status.REFUSED, verdict.bytes())
        : done(number, verdict.bytes());
  }

  private static HostMessage.Answer done(long number, byte[] bytes) {
    return new HostMessage.Answer(number, HostMessage.Answer.Status.DONE, bytes);
  }

  private static HostMessage.Answer unknown(long number, String why) {
    return Calls.answer(number, HostMessage.Answer.Status.UNKNOWN, why);
  }
}
