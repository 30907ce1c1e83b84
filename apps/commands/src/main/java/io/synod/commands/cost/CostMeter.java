package io.synod.commands.cost;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import io.synod.node.LayerPlugins;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.config.cost.CommandCosts;
import io.synod.runtime.wiring.NodeAssembly;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.ToIntFunction;

/**
 * Runs the layers of all members, and counts what single requests at the leader cause. It throws if
 * a module fails or does not answer.
 */
public final class CostMeter {
  private static final int REQUESTS = 20;
  private static final long TICK = Duration.ofMillis(50).toNanos();
  private static final long SECOND = Duration.ofSeconds(1).toNanos();
  private static final int PATIENCE_SECONDS = 30;

  private final VirtualTime time = new VirtualTime();
  private final Map<NodeId, MeteredNode> nodes = new TreeMap<>();
  private final Configuration members;
  private final MeteredNode leader;
  private int request;

  /** What one request adds to the traffic of an idle cluster. */
  private record Traffic(int messages, int accesses) {}

  public CostMeter(NodeConfig config) {
    members = config.initialConfiguration();
    LayerPlugins plugins = NodeAssembly.of(config).layerPlugins();
    members.members().forEach(
        member -> nodes.put(member.id(), new MeteredNode(member, config, plugins, time, nodes)));
    nodes.values().forEach(MeteredNode::start);
    leader = nodes.get(plugins.election().fixedLeader(config.settings()).orElseGet(
        () -> members.ids().stream().filter(members::mayLead).findFirst().orElseThrow()));
    leader.turn(Steps.NONE, () -> leader.broadcast().lead(true));
    await("no node leads", leader.broadcast()::leading);
    time.pass(SECOND + TICK / 2); // requests then fall between the periodic reports
  }

  public CommandCosts command() {
    List<MeteredNode> learners = members.learners().stream().map(nodes::get).toList();
    List<Steps> decided = new ArrayList<>();
    List<Steps> learned = new ArrayList<>();
    Traffic traffic = repeat(() -> {
      byte[] command = {(byte) request};
      leader.turn(new Steps(request, 0, 0), () -> leader.broadcast().broadcast(command));
      await("a command is not delivered everywhere",
          () -> learners.stream().allMatch(node -> node.deliveries().size() > decided.size()));
      int index = decided.size();
      decided.add(leader.deliveries().get(index));
      learned.add(learners.stream().map(node -> node.deliveries().get(index))
          .max(Comparator.comparingInt(Steps::delays)).orElseThrow());
    });
    return new CommandCosts(median(decided, Steps::delays), median(learned, Steps::delays),
        traffic.messages(), traffic.accesses(), median(decided, Steps::forces));
  }

  /** How often the leader has sent each value of {@link #command} to another member. */
  int copies() {
    return Math.round((float) leader.copies() / REQUESTS);
  }

  /** Describes the cost of a read that asks for its index in this way. */
  public String read(BiConsumer<TotalOrderBroadcast, LongConsumer> ask) {
    List<Steps> answered = new ArrayList<>();
    repeat(() -> {
      int before = answered.size();
      leader.turn(new Steps(request, 0, 0), () -> ask.accept(leader.broadcast(), index -> {
        if (index >= 0) {
          answered.add(leader.steps());
        }
      }));
      await("a read is not answered", () -> answered.size() > before);
    });
    return median(answered, Steps::delays) + " message delays and "
        + median(answered, Steps::forces)
        + " fsyncs; at a follower, one more round trip to the leader";
  }

  private Traffic repeat(Runnable one) {
    long began = time.nanos();
    Traffic before = sent();
    for (int i = 0; i < REQUESTS; i++) {
      request++;
      one.run();
    }
    time.pass(SECOND - (time.nanos() - began) % SECOND); // whole periods of the usual timers
    Traffic busy = sent();
    time.pass(time.nanos() - began);
    Traffic idle = sent();
    ToIntFunction<ToIntFunction<Traffic>> each = kind -> Math.max(0, Math.round(
        (2f * kind.applyAsInt(busy) - kind.applyAsInt(before) - kind.applyAsInt(idle)) / REQUESTS));
    return new Traffic(each.applyAsInt(Traffic::messages), each.applyAsInt(Traffic::accesses));
  }

  private Traffic sent() {
    return new Traffic(nodes.values().stream().mapToInt(MeteredNode::messages).sum(),
        nodes.values().stream().mapToInt(MeteredNode::accesses).sum());
  }

  private void await(String otherwise, BooleanSupplier done) {
    long end = time.nanos() + PATIENCE_SECONDS * SECOND;
    do {
      if (time.nanos() > end) {
        throw new IllegalStateException(otherwise + " after " + PATIENCE_SECONDS + " s");
      }
      time.pass(TICK);
    } while (!done.getAsBoolean());
  }

  private static int median(List<Steps> all, ToIntFunction<Steps> figure) {
    return all.stream().mapToInt(figure).sorted().toArray()[all.size() / 2];
  }
}
