package io.synod.testkit.simulator.host;

import io.synod.api.host.GroupId;
import io.synod.api.message.HostMessage;
import io.synod.api.message.Labeled;
import io.synod.api.message.Message;
import io.synod.api.model.NodeId;
import io.synod.host.directory.Copy;
import io.synod.testkit.oracle.Violation;
import io.synod.testkit.trace.TraceEvent;
import io.synod.testkit.trace.TraceRecorder;
import io.synod.testkit.trace.WorldObserver;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The trace of a run of hosts: the faults, and one group with a line for each replica that it ever
 * has. The ballots and instances of several groups would contradict each other in one trace.
 */
final class GroupTrace implements WorldObserver, TraceRecorder.TraceContext {
  private final HostWorld world;
  private final Focus focus;
  private final TraceRecorder recorder;

  /** What an earlier run of the same seed has found out about the group. */
  record Focus(GroupId group, String variant, List<Copy> copies) {}

  GroupTrace(HostWorld world, Focus focus, Consumer<TraceEvent> sink) {
    this.world = world;
    this.focus = focus;
    this.recorder = new TraceRecorder(this, sink);
  }

  /** Empty for the other groups. */
  Optional<TraceRecorder> of(GroupId group) {
    return Optional.of(recorder).filter(any -> group.equals(focus.group()));
  }

  @Override
  public void began(String variants, long seed) {
    recorder.began(focus.variant() + " in the group " + focus.group().name(), seed);
  }

  @Override
  public void lost(int from, int to, Message message, String reason) {
    List<Long> numbers = focus.copies().stream().map(Copy::number).toList();
    if (message instanceof HostMessage.Envelope envelope
        && numbers.containsAll(List.of(envelope.from(), envelope.to()))) {
      recorder.lost(numbers.indexOf(envelope.from()), numbers.indexOf(envelope.to()),
          Labeled.contentOf(envelope.message()), reason);
    }
  }

  @Override
  public void fault(String name) {
    world.fault(name);
    recorder.fault(name);
  }

  @Override
  public void violated(Violation violation) {
    recorder.violated(violation);
  }

  @Override
  public long now() {
    return world.simulator.now();
  }

  @Override
  public int nodes() {
    return focus.copies().size();
  }

  @Override
  public NodeId node(int index) {
    return focus.copies().get(index).id();
  }

  @Override
  public boolean cut(int from, int to) {
    return world.links.cut(host(from), host(to));
  }

  private int host(int copy) {
    return world.host(focus.copies().get(copy).host()).index();
  }
}
