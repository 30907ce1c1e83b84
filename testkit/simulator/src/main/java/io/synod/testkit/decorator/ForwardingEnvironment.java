package io.synod.testkit.decorator;

import io.synod.api.host.HostInfo;
import io.synod.api.message.HostMessage;
import io.synod.api.model.ClusterId;
import io.synod.api.model.NodeId;
import io.synod.api.transport.NameClash;
import io.synod.api.transport.PeerAddress;
import io.synod.host.HostContext;
import io.synod.host.ReplicaPlan;
import io.synod.host.Request;
import io.synod.host.ShapeRules;
import io.synod.host.StateRoom;
import io.synod.host.directory.Copy;
import io.synod.host.directory.GroupEntry;
import io.synod.host.directory.Shape;
import io.synod.host.replica.Liveness;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Forwards all calls to the environment of a host. */
public abstract class ForwardingEnvironment implements HostContext.Environment {
  protected final HostContext.Environment inner;

  protected ForwardingEnvironment(HostContext.Environment inner) {
    this.inner = inner;
  }

  @Override
  public void send(NodeId host, HostMessage message) {
    inner.send(host, message);
  }

  @Override
  public void reach(Map<NodeId, PeerAddress> hosts) {
    inner.reach(hosts);
  }

  @Override
  public Optional<NameClash> nameClash(NodeId peer) {
    return inner.nameClash(peer);
  }

  @Override
  public Optional<String> shortage() {
    return inner.shortage();
  }

  @Override
  public void publish(Liveness hosts) {
    inner.publish(hosts);
  }

  @Override
  public Liveness liveness() {
    return inner.liveness();
  }

  @Override
  public void post(Runnable task) {
    inner.post(task);
  }

  @Override
  public <T> void survey(Supplier<T> work, Consumer<T> then) {
    inner.survey(work, then);
  }

  @Override
  public HostContext.Running start(ReplicaPlan plan) {
    return inner.start(plan);
  }

  @Override
  public void erase(long number, Runnable then) {
    inner.erase(number, then);
  }

  @Override
  public void changed(GroupEntry group) {
    inner.changed(group);
  }

  @Override
  public void changed(List<HostInfo> hosts) {
    inner.changed(hosts);
  }

  @Override
  public Optional<ShapeRules> rules(Shape shape) {
    return inner.rules(shape);
  }

  @Override
  public Duration longestPause() {
    return inner.longestPause();
  }

  @Override
  public Duration idleTimeout() {
    return inner.idleTimeout();
  }

  @Override
  public Optional<String> lostFiles() {
    return inner.lostFiles();
  }

  @Override
  public Optional<String> lackOfMemory() {
    return inner.lackOfMemory();
  }

  @Override
  public boolean isDamaged() {
    return inner.isDamaged();
  }

  @Override
  public Optional<String> shortageOfPort() {
    return inner.shortageOfPort();
  }

  @Override
  public void staysUnloaded(GroupEntry group, Copy copy) {
    inner.staysUnloaded(group, copy);
  }

  @Override
  public StateRoom room() {
    return inner.room();
  }

  @Override
  public boolean isBusy() {
    return inner.isBusy();
  }

  @Override
  public void joined(ClusterId cluster) {
    inner.joined(cluster);
  }

  @Override
  public void reachesQuorum(String group, boolean reaches) {
    inner.reachesQuorum(group, reaches);
  }

  @Override
  public void relayed(NodeId from, byte[] call, Request<byte[]> answer) {
    inner.relayed(from, call, answer);
  }

  @Override
  public void defined(Map<String, String> constants) {
    inner.defined(constants);
  }
}
