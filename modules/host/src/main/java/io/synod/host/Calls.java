package io.synod.host;

import io.synod.api.message.HostMessage;
import io.synod.api.model.NodeId;
import io.synod.host.directory.Entries;
import io.synod.host.directory.Order;
import io.synod.host.directory.Wire;
import io.synod.peers.timing.Durations;
import io.synod.peers.timing.TimerKind;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Asks other hosts, or this one. Each call gets exactly one answer, if only that none has come. */
final class Calls {
  /** The number of no call. Earlier releases drop an answer with it. */
  static final long UNASKED = 0;

  /** A replica of the master that takes longer has no leader; another one may have. */
  private static final long ANSWER_NANOS = Durations.ELECTION;

  private final HostContext context;
  private final HostPeers peers;
  private final Entries entries;
  private final BiConsumer<NodeId, HostMessage> network;
  private final Map<Long, Open> open = new LinkedHashMap<>();
  private long number;
  private int failures;

  private record Open(NodeId host, long deadline, Consumer<HostMessage.Answer> then) {}

  Calls(HostContext context, HostPeers peers, Entries entries,
      BiConsumer<NodeId, HostMessage> network) {
    this.context = context;
    this.peers = peers;
    this.entries = entries;
    this.network = network;
    this.number = context.random().nextLong(); // an answer may be late by a restart
  }

  static HostMessage.Answer answer(long number, HostMessage.Answer.Status status, String why) {
    return new HostMessage.Answer(number, status, why.getBytes(StandardCharsets.UTF_8));
  }

  static String reason(HostMessage.Answer answer) {
    return new String(answer.bytes(), StandardCharsets.UTF_8);
  }

  /** Empty unless the call is done, and the other host has sent what it should. */
  static <T> Optional<T> decoded(HostMessage.Answer answer, Wire.Reader<T> reader) {
    return answer.status() == HostMessage.Answer.Status.DONE
        ? decoded(answer.bytes(), reader) : Optional.empty();
  }

  static <T> Optional<T> decoded(byte[] bytes, Wire.Reader<T> reader) {
    try {
      return Optional.of(Wire.decode(bytes, reader));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private static HostMessage.Answer unknown(String why) {
    return answer(0, HostMessage.Answer.Status.UNKNOWN, why);
  }

  void host(
      NodeId host, HostMessage.Call.Kind kind, byte[] bytes, Consumer<HostMessage.Answer> then) {
    open.put(++number, new Open(host, context.clock().nanos() + ANSWER_NANOS, then));
    network.accept(host, new HostMessage.Call(number, kind, bytes));
  }

  /** Asks the master's leader, or another of its replicas if none claims to lead. */
  void master(HostMessage.Call.Kind kind, Order order, Consumer<HostMessage.Answer> then) {
    List<HostPeers.Master> all = peers.masters();
    all.removeIf(master -> master.version() < entries.version());
    if (all.isEmpty()) {
      context.environment().post(() -> then.accept(unknown("no host with a replica of the placement"
          + " service answers")));
      return;
    }
    List<HostPeers.Master> leaders = all.stream().filter(HostPeers.Master::leads).toList();
    List<HostPeers.Master> best = leaders.isEmpty() ? all : leaders;
    int before = failures;
    host(best.get(Math.floorMod(failures, best.size())).host(), kind, order.encode(), answer -> {
      if (answer.status() == HostMessage.Answer.Status.UNKNOWN) {
        failures = Math.max(failures, before + 1);
      }
      then.accept(answer);
    });
  }

  /** Repeats a call while its outcome is unknown and {@code goesOn}. */
  void repeat(Consumer<Consumer<HostMessage.Answer>> call, BooleanSupplier goesOn,
      Consumer<HostMessage.Answer> then) {
    call.accept(answer -> {
      if (answer.status() == HostMessage.Answer.Status.UNKNOWN && goesOn.getAsBoolean()) {
        TimerKind.RETRANSMISSION.after(
            context.timers(), Durations.RESEND, () -> repeat(call, goesOn, then));
      } else {
        then.accept(answer);
      }
    });
  }

  void onAnswer(NodeId from, HostMessage.Answer answer) {
    Open call = open.get(answer.number());
    if (call != null && call.host().equals(from)) {
      open.remove(answer.number());
      call.then().accept(answer);
    }
  }

  /** Ends the calls that are overdue, or whose host is down. */
  void check() {
    long now = context.clock().nanos();
    Predicate<Open> over =
        call -> now - call.deadline() >= 0 || peers.liveness().isDown(call.host());
    List<Open> ended = open.values().stream().filter(over).toList();
    open.values().removeIf(over);
    ended.forEach(call -> call.then().accept(unknown(call.host() + " has not answered")));
  }
}
