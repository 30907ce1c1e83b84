package io.synod.tools.play;

import io.synod.api.membership.Change;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.model.Configuration;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.node.Node;
import io.synod.api.node.NodeStatus;
import io.synod.commands.node.VariantPlugins;
import io.synod.election.omega.OmegaPlugin;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.config.Variant;
import io.synod.tools.cluster.LocalCluster;
import io.synod.tools.cluster.MasterGroup;
import io.synod.tools.cluster.SynodStarter;
import io.synod.tools.load.CountingMachine;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

/**
 * The nodes of one variant, what the user does to them, and what that means. All methods must be
 * called on one thread; some of them block until a node has started or stopped.
 */
final class PlayCluster implements AutoCloseable {
  private static final String NAME = "play";
  /** How many nodes can be added in the place of others. */
  private static final int SPARES = 6;
  private static final int INSTANCES = 8;

  private final Variant variant;
  private final Story story;
  private final AcceptorBoard board = new AcceptorBoard();
  private final MessageCounts messages = new MessageCounts();
  private final Disturbances disturbances = new Disturbances();
  private final Dashboards dashboards;
  private final LocalCluster nodes;
  private final int all;
  private final Optional<MasterGroup> masters;
  private final PlayClients clients;
  private final Map<Integer, NodeStatus> statuses = new TreeMap<>();
  private NodeConfig config;
  private Configuration configuration;
  private NodeId leader;
  private AcceptorBoard.Chosen before;
  private Map<String, Object> takeover = Map.of();
  private OptionalLong explained = OptionalLong.empty();
  private int spare;
  private String busy = "";

  /** Starts the first members. */
  PlayCluster(Variant variant, int members, Path directory, Story story)
      throws InterruptedException {
    this.variant = variant;
    this.story = story;
    this.all = members + SPARES;
    this.spare = members;
    Map<String, String> keys = new HashMap<>(Map.of(
        "synod.variant", variant.name(), ReplicationSettings.REQUEST_TIMEOUT.key(), "1h"));
    if (variant.defaults().keySet().stream()
        .noneMatch(key -> key.startsWith(OmegaPlugin.TIMEOUT.key()))) { // or its upper limit
      // On a busy machine, leaders would change without a reason that the user can see.
      keys.put(OmegaPlugin.TIMEOUT.key(), "1s");
    }
    masters = MasterGroup.startFor(keys, directory, new SynodStarter());
    ObservedNodes observed = new ObservedNodes(board, messages, disturbances);
    dashboards = new Dashboards(resolved -> {
      if (config == null) {
        config = resolved;
        configure(resolved.initialConfiguration());
      }
      return observed.apply(resolved);
    });
    nodes = new LocalCluster(
        NAME, members, SPARES, directory, keys, CountingMachine::new, dashboards);
    nodes.start();
    IntStream.range(0, members).forEach(this::openSession);
    clients = new PlayClients(NAME, nodes.addresses(), nodes.transport());
  }

  PlayClients clients() {
    return clients;
  }

  private static NodeId id(int index) {
    return NodeId.of(LocalCluster.id(index));
  }

  private int index(String name) {
    for (int i = 0; i < all; i++) {
      if (LocalCluster.id(i).equals(name)) {
        return i;
      }
    }
    throw new IllegalArgumentException("there is no node " + name);
  }

  private int running(String name) {
    int index = index(name);
    if (nodes.node(index) == null) {
      throw new IllegalArgumentException(name + " does not run");
    }
    return index;
  }

  void kill(String name) {
    int index = running(name);
    AcceptorBoard.Chosen last = board.lastCommand();
    nodes.kill(index);
    lost(id(index), "has crashed", last);
  }

  void start(String name) {
    int index = index(name);
    if (nodes.node(index) != null) {
      throw new IllegalArgumentException(name + " runs already");
    }
    nodes.start(index);
    openSession(index);
    story.add(name + " runs again. " + (isDurable()
        ? "It has read its promises and votes from its disk, and gets what it has missed from the"
            + " others."
        : "It had its votes only in memory and has forgotten them, so it must first learn from the"
            + " others."));
  }

  private boolean isDurable() {
    return !VariantPlugins.of(variant).forgets();
  }

  void cutOff(String name) {
    int index = running(name);
    AcceptorBoard.Chosen last = board.lastCommand();
    disturbances.cutOff(id(index), true);
    lost(id(index), "cannot reach the others", last);
  }

  /** Cuts off a node just when a client writes there: no other node votes for the number. */
  void isolate(String name) {
    Node node = nodes.node(running(name));
    cutOff(name);
    clients.writeOne(node::submit);
    story.add(name + " votes for its number, but reaches no other node. One vote is not a "
        + quorum() + ", so the number is not chosen, and its client gets no answer.");
  }

  void connect(String name) {
    NodeId node = id(index(name));
    disturbances.cutOff(node, false);
    boolean follows =
        leader != null && !node.equals(leader) && working(false).contains(leader);
    story.add(name + " is connected again." + (!follows ? "" : " " + leader + " leads with a higher"
        + " ballot, so " + name + " follows it, and takes over what has been chosen."));
  }

  private void lost(NodeId node, String how, AcceptorBoard.Chosen last) {
    if (!board.isQuorum(working(false))) {
      story.add(node + " " + how + ". The nodes that can reach each other are not a " + quorum()
          + ", so nothing can be chosen, and clients wait. Nothing is lost.");
    } else if (node.equals(leader)) {
      story.leaderStopped(node, how, last);
    } else {
      story.add(node + " " + how + ". The others are a " + quorum()
          + ", so the clients do not notice it.");
    }
    if (node.equals(leader)) {
      before = last;
    }
  }

  /** The acceptors that can vote, or those that can do so quickly. */
  private Set<NodeId> working(boolean quickly) {
    Set<NodeId> working = new TreeSet<>();
    configuration.passive().forEach(member -> working.add(member.id()));
    for (int i = 0; i < all; i++) {
      NodeId id = id(i);
      if (nodes.node(i) != null && !disturbances.isCutOff(id)
          && !(quickly && disturbances.isDiskSlow(id))) {
        working.add(id);
      }
    }
    return working;
  }

  private String quorum() {
    return configuration.quorum().equals("majority") ? "majority" : "quorum";
  }

  void slowDisk(String name, boolean slow) {
    disturbances.slowDisk(id(running(name)), slow);
    if (!slow) {
      story.add("The disk of " + name + " is fast again.");
    } else if (board.isQuorum(working(true))) {
      story.add("Each write to the disk of " + name + " takes a second now. A value is chosen as"
          + " soon as a " + quorum() + " has it on disk, so the clients do not wait for "
          + name + ".");
    } else {
      story.add("Each write to the disk of " + name + " takes a second now. No " + quorum()
          + " is fast, so every number takes a second.");
    }
  }

  /** Starts an empty node, and makes it a member in the place of another one. */
  CompletionStage<Runnable> replace(String name) {
    int old = index(name);
    if (!busy.isEmpty() || spare == all) {
      throw new IllegalArgumentException(busy.isEmpty()
          ? "all spare nodes are used; start a new cluster" : "wait: " + busy);
    }
    int fresh = spare++;
    nodes.start(fresh);
    busy = id(fresh) + " copies the state and will replace " + name;
    int asked = statuses.keySet().stream().filter(i -> i != old && i != fresh
        && nodes.node(i) != null && !nodes.isAuxiliary(i)).findFirst().orElse(fresh);
    return nodes.node(asked).membership()
        .change(new Change.Replace(id(old), nodes.seat(fresh)), doing -> {})
        .handle((outcome, failure) -> () -> replaced(old, fresh, outcome, failure));
  }

  private void replaced(int old, int fresh, ChangeOutcome outcome, Throwable failure) {
    busy = "";
    if (outcome instanceof ChangeOutcome.Active) {
      openSession(fresh);
      if (nodes.node(old) != null) {
        nodes.stop(old);
      }
      story.add(id(fresh) + " started empty, copied the state and replaced " + id(old) + ". The"
          + " change was a value in the log, so all nodes agree from which instance on "
          + id(fresh) + " votes.");
    } else {
      if (nodes.node(fresh) != null) {
        nodes.stop(fresh);
      }
      story.add(id(fresh) + " did not replace " + id(old) + ": "
          + (failure == null ? outcome : failure.getMessage()));
    }
  }

  /** Looks at all nodes, and returns what the page shows. */
  Map<String, Object> look() {
    statuses.clear();
    for (int i = 0; i < all; i++) {
      int index = i;
      nodes.status(i).ifPresent(status -> statuses.put(index, status));
    }
    statuses.values().stream().max(Comparator.comparing(NodeStatus::era))
        .map(NodeStatus::configuration).filter(known -> !known.equals(configuration))
        .ifPresent(this::configure);
    statuses.values().stream().filter(NodeStatus::leading)
        .max(Comparator.comparing(NodeStatus::promised)).ifPresent(this::leads);
    explainAnswer();
    Map<String, Object> view = new LinkedHashMap<>();
    view.put("variant", variant.name());
    view.put("nodes", describeNodes());
    view.put("instances", board.last(INSTANCES));
    view.put("messages", messages.take());
    view.put("pace", clients.pace().name());
    view.put("answers", clients.answers());
    view.put("waitingMillis", clients.waitingMillis());
    view.put("takeover", takeover);
    view.put("busy", busy);
    view.put("story", story.lines());
    return view;
  }

  private void explainAnswer() {
    OptionalLong answered = clients.lastSingle();
    if (!answered.equals(explained)) {
      board.number(answered.getAsLong()).ifPresent(number -> {
        explained = answered;
        story.answered(number, quorum());
      });
    }
  }

  private void configure(Configuration known) {
    configuration = known;
    board.quorums(ObservedNodes.quorums(config, known));
  }

  private void leads(NodeStatus status) {
    if (status.node().equals(leader)) {
      return;
    }
    boolean first = leader == null;
    leader = status.node();
    if (first) {
      story.add(leader + " leads: it proposes values, and the others vote. A value is chosen (★)"
          + " when a " + quorum() + " has it on disk.");
      return;
    }
    Set<NodeId> reporters = board.reporters(status.promised());
    if (configuration.acceptors().contains(leader)) {
      reporters.add(leader);
    }
    story.newLeader(leader, reporters, before, quorum());
    if (before != null) {
      takeover = Map.of("leader", leader.name(), "asked", names(reporters),
          "number", before.text(), "voters", names(before.voters()));
    }
    before = null;
  }

  /** The first command at a node needs the others, so it must come before {@link #isolate}. */
  private void openSession(int index) {
    if (!nodes.isAuxiliary(index)) {
      nodes.node(index).submit(new byte[] {' '});
    }
  }

  private static List<String> names(Set<NodeId> nodes) {
    return nodes.stream().map(NodeId::name).toList();
  }

  private List<Map<String, Object>> describeNodes() {
    List<Map<String, Object>> described = new ArrayList<>();
    for (int i = 0; i < all; i++) {
      Optional<Member> member = configuration.member(id(i));
      if (member.isPresent() || nodes.node(i) != null) {
        described.add(describe(i, member));
      }
    }
    configuration.passive().forEach(member -> described.add(
        Map.of("id", member.id().name(), "role", "passive", "runs", true)));
    return described;
  }

  private Map<String, Object> describe(int index, Optional<Member> member) {
    NodeId id = id(index);
    NodeStatus status = statuses.get(index);
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("id", id.name());
    fields.put("role", member.map(known -> known.role().name().toLowerCase(Locale.ROOT))
        .orElse("new"));
    fields.put("runs", nodes.node(index) != null);
    fields.put("leads", id.equals(leader) && status != null && status.leading());
    fields.put("votes", status != null && status.voting());
    fields.put("cutOff", disturbances.isCutOff(id));
    fields.put("slowDisk", disturbances.isDiskSlow(id));
    fields.put("dashboard", dashboards.port(id));
    return fields;
  }

  @Override
  public void close() {
    clients.close();
    nodes.close();
    masters.ifPresent(MasterGroup::close);
  }
}
