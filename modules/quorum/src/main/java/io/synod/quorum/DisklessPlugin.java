package io.synod.quorum;

import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * The quorums {@code diskless} (Deconstructing Paxos, §6.1): for acceptors without stable storage,
 * of which at most nf ever crash under one configuration. The more acceptors have recovered, the
 * fewer answers are needed.
 */
public final class DisklessPlugin implements Plugins.Quorum {
  /** The name in configurations. */
  public static final String NAME = "diskless";

  /** nf of the paper. */
  public static final Setting<Integer> CRASHES =
      Setting.integer("synod.diskless.max-crashes", 0, 0, 500,
          "diskless quorums: number of acceptors of one configuration that may ever crash, less"
              + " than half; 0: the largest such number");
  private static final String PARAMETER = "crashes";

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String description() {
    return "no stable storage: max(nf + 1, n - nf - |R|) of the acceptors that have not recovered"
        + " (R: recovered ones)";
  }

  @Override
  public List<Setting<?>> settings() {
    return List.of(CRASHES);
  }

  @Override
  public String spec(Settings settings) {
    int crashes = settings.get(CRASHES);
    return crashes == 0 ? NAME : NAME + ":" + PARAMETER + "=" + crashes;
  }

  /** Accepts {@code crashes}; without it, the value follows from the number of acceptors. */
  @Override
  public Settings with(Settings settings, Map<String, String> parameters) {
    if (parameters.isEmpty()) {
      return settings;
    }
    String crashes = parameters.get(PARAMETER);
    if (crashes == null || parameters.size() > 1 || !crashes.matches("[0-9]{1,3}")) {
      throw new IllegalArgumentException("diskless quorums take the parameter '" + PARAMETER
          + "', a number, and no others, but found " + parameters);
    }
    return settings.with(CRASHES, Integer.valueOf(crashes));
  }

  @Override
  public QuorumSystem create(List<NodeId> acceptors, Settings settings) {
    int size = acceptors.size();
    int given = settings.get(CRASHES);
    int crashes = given == 0 ? (size - 1) / 2 : given;
    if (size <= 2 * crashes) {
      throw new IllegalArgumentException(slot().key() + " = " + NAME + " needs more acceptors that"
          + " never crash than acceptors that may crash, but"
          + " with " + CRASHES.key() + " = " + crashes
          + " there are " + Math.max(0, size - crashes) + " of " + size + ": lower it, or add to"
          + " synod.members");
    }
    return new DisklessQuorums(acceptors, crashes, new TreeSet<>());
  }
}
