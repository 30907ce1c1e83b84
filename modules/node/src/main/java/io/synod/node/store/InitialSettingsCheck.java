package io.synod.node.store;

import io.synod.api.message.StoreCheckMessage.AnnounceStore;
import io.synod.api.message.StoreCheckMessage.CompareSettings;
import io.synod.api.message.StoreCheckMessage.SettingsEqual;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.api.model.SitePath;
import io.synod.api.plugin.NodeContext;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.storage.DurableRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Checks that the first members of a cluster start with the same members, quorums and other values
 * that all nodes must share; with different quorums, two nodes could decide different values. When
 * a new store announces itself, a peer accepts the announcement only after the node of that store
 * has compared its values with the peer's. A node that finds a difference refuses to start. Loop
 * thread only.
 */
public final class InitialSettingsCheck {
  private static final String NOT_GIVEN = "(not given)";
  private static final String MODE = "synod.consensus";

  private final NodeContext context;
  private final ConfigurationSource configurations;
  private final Map<NodeId, AnnounceStore> waiting = new TreeMap<>();
  private final SortedMap<String, String> more;
  private final Set<NodeId> shown = new TreeSet<>();
  private boolean recorded;

  /** {@code more} has further values that must be equal, by their keys. */
  InitialSettingsCheck(
      NodeContext context, ConfigurationSource configurations, SortedMap<String, String> more) {
    this.more = more;
    this.context = context;
    this.configurations = configurations;
  }

  void recover(DurableRecord record) {
    recorded |= record instanceof DurableRecord.Activated
        || record instanceof DurableRecord.Checkpoint;
  }

  /**
   * With passive acceptors, processes do not announce their stores to each other, so the values are
   * compared here.
   */
  void start() {
    if (!recorded && isInitialEra() && !initial().passive().isEmpty()) {
      initial().ids().stream().filter(id -> isProcess(id) && !id.equals(context.self()))
          .forEach(id -> context.effects().sendNow(id, new CompareSettings(values())));
    }
  }

  /**
   * The acceptor may vote: from now on this node's journal, and not its configuration file, says
   * who founded the cluster.
   */
  void admitted() {
    if (!recorded) {
      recorded = true;
      configurations.learn(Era.ZERO, initial());
      context.effects().persist(new DurableRecord.Activated(Era.ZERO, initial()));
    }
  }

  private Configuration initial() {
    return configurations.known(Era.ZERO).orElse(context.initialConfiguration());
  }

  /** An unknown store has announced itself: its node must compare the values first. */
  void introduced(NodeId from, AnnounceStore announceStore) {
    waiting.put(from, announceStore);
    context.effects().sendNow(from, new CompareSettings(values()));
  }

  /**
   * Whether that node must compare first. In later eras, the values in the files have no effect.
   */
  boolean concerns(NodeId from) {
    return isInitialEra() && isProcess(from);
  }

  private boolean isInitialEra() {
    return configurations.active().equals(Era.ZERO);
  }

  private boolean isProcess(NodeId id) {
    return initial().member(id).filter(Member::isProcess).isPresent();
  }

  /** The announcement that waited for this answer. */
  Optional<AnnounceStore> equal(NodeId from) {
    return Optional.ofNullable(waiting.remove(from));
  }

  /**
   * Compares the values of a peer with this node's. If they differ, a new node does not start; a
   * node that has taken part before sends its values to the peer once.
   *
   * @throws StoreRefusedException if they differ; contains each key and both values
   */
  void compare(NodeId peer, CompareSettings theirs) {
    String differences = differences(peer, theirs);
    if (differences.isEmpty()) {
      context.effects().sendNow(peer, new SettingsEqual());
    } else if (!recorded) {
      throw new StoreRefusedException("the first members of a cluster need the same values, but "
          + differences + ": correct the configuration and start again");
    } else if (isInitialEra() && shown.add(peer)) {
      context.effects().sendNow(peer, new CompareSettings(values()));
    }
  }

  private String differences(NodeId peer, CompareSettings theirs) {
    SortedMap<String, String> ours = values();
    TreeSet<String> keys = new TreeSet<>(ours.keySet());
    keys.addAll(theirs.values().keySet());
    if (!ours.containsKey(MODE) || !theirs.values().containsKey(MODE)) {
      keys.remove(MODE); // a consensus without modes runs beside any other
    }
    List<String> differences = new ArrayList<>();
    for (String key : keys) {
      String own = ours.getOrDefault(key, NOT_GIVEN);
      String other = theirs.values().getOrDefault(key, NOT_GIVEN);
      if (!own.equals(other)) {
        differences.add(key + " is " + own + " at " + context.self() + " and " + other + " at "
            + peer);
      }
    }
    return String.join("; ", differences);
  }

  private SortedMap<String, String> values() {
    Configuration initial = initial();
    SortedMap<String, String> values = new TreeMap<>(more);
    values.put("synod.members",
        initial.members().stream().map(InitialSettingsCheck::text)
        .collect(Collectors.joining(",")));
    values.put("synod.quorum", initial.quorum());
    initial.mode().ifPresent(mode -> values.put(MODE, mode.label()));
    return values;
  }

  /** Without the address, because nodes may use different addresses for each other. */
  public static String text(Member member) {
    return SitePath.prefix(member.site()) + member.id() + (member.role() == Role.ACCEPTOR ? ""
        : "=" + member.role().name().toLowerCase(Locale.ROOT));
  }
}
