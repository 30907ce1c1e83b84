package io.synod.client.core;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * The groups of a client, on its thread. A turn costs time only for the groups that have an event
 * or a time-out.
 */
final class Groups {
  private static final long QUIET_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final HostPool hosts;
  private final ClientLimits limits;
  private final RandomGenerator random;
  private final Completions completions;
  private final Consumer<String> log;
  private final Map<String, GroupLine> lines = new LinkedHashMap<>();
  private final Set<GroupLine> due = new LinkedHashSet<>();
  /** The alarm that counts for each line. The queue may have later ones, which do no harm. */
  private final Map<GroupLine, Alarm> earliest = new LinkedHashMap<>();
  private final PriorityQueue<Alarm> alarms =
      new PriorityQueue<>((a, b) -> Long.signum(a.time() - b.time()));
  private OptionalLong loggedAt = OptionalLong.empty();
  private long now;
  private long lastChannel;
  private boolean closing;

  private record Alarm(long time, GroupLine line) {}

  Groups(HostPool hosts, ClientLimits limits, RandomGenerator random, Completions completions,
      Consumer<String> log) {
    this.hosts = hosts;
    this.limits = limits;
    this.random = random;
    this.completions = completions;
    this.log = log;
  }

  /** The event that gives this request to that group. May be called on any thread. */
  ClientEvent addressed(String group, Pending<?> request) {
    return new ClientEvent() {
      @Override
      void deliver(ClientCore plain, long time) {
        // A core that closes refuses the request.
        request.deliver(closing ? plain : line(group).touch(time), time);
      }
    };
  }

  private GroupLine line(String group) {
    return lines.computeIfAbsent(group, name -> new GroupLine(name, this));
  }

  /** Ends the turn, except that the stages of callers are not completed yet. */
  void act(long time) {
    now = time;
    hosts.onTime(time);
    while (!alarms.isEmpty() && alarms.peek().time() - time <= 0) {
      Alarm alarm = alarms.remove();
      if (earliest.remove(alarm.line(), alarm)) {
        due.add(alarm.line());
      }
    }
    if (!due.isEmpty()) {
      List<GroupLine> all = new ArrayList<>(due);
      due.clear();
      all.forEach(this::act);
    }
    hosts.flush();
  }

  private void act(GroupLine line) {
    OptionalLong next = line.act(now);
    Alarm set = earliest.get(line);
    if (next.isEmpty() && !line.isOpen()) {
      line.close();
      lines.remove(line.name(), line);
      earliest.remove(line);
    } else if (next.isPresent() && (set == null || next.getAsLong() - set.time() < 0)) {
      Alarm alarm = new Alarm(next.getAsLong(), line);
      earliest.put(line, alarm);
      alarms.add(alarm);
    }
  }

  /** The time at which {@link #act} must be called again even if no event arrives. */
  long nextTime(long otherwise) {
    return hosts.nextTime(
        alarms.isEmpty() ? otherwise : NanoTime.earlier(otherwise, alarms.peek().time()));
  }

  void due(GroupLine line) {
    due.add(line);
  }

  /** The time of the latest {@link #act}. */
  long now() {
    return now;
  }

  HostPool hosts() {
    return hosts;
  }

  long newChannel() {
    return ++lastChannel;
  }

  GroupRoute newRoute() {
    return new GroupRoute(hosts, limits.longest(), this::now);
  }

  ClientCore newCore(GroupRoute route, GroupLine line) {
    return new ClientCore(
        route, line, limits, random, completions, reasons -> warn(line.name(), reasons));
  }

  /** The failure of a few hosts can stop thousands of groups. */
  private void warn(String group, String reasons) {
    if (loggedAt.isEmpty() || now - loggedAt.getAsLong() >= QUIET_NANOS) {
      loggedAt = OptionalLong.of(now);
      log.accept("group " + group + ": " + reasons);
    }
  }

  /** Accepts nothing new from now on. */
  void closing(long until) {
    closing = true;
    lines.values().forEach(line -> line.closing(until));
  }

  boolean isIdle() {
    return lines.values().stream().allMatch(GroupLine::isIdle);
  }

  /** Ends everything that is outstanding. */
  void close() {
    hosts.close();
    lines.values().forEach(GroupLine::close);
    lines.clear();
  }
}
