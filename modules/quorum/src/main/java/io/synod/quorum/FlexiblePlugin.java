package io.synod.quorum;

import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import java.util.List;
import java.util.Map;

/**
 * The quorums {@code flexible} (Flexible Paxos): the sizes of a read and a write quorum together
 * exceed the number of acceptors. If only one size is given, the other one is the smallest that
 * intersects; this also works when a change of members changes the number of acceptors.
 */
public final class FlexiblePlugin implements Plugins.Quorum {
  /** Size of a read quorum. */
  public static final Setting<Integer> READ = Setting.integer("synod.quorum.read", 0, 0, 1000,
      "flexible quorums: number of acceptors that a new leader must ask; 0: the smallest number"
          + " that intersects with the write quorums");

  /** Size of a write quorum. */
  public static final Setting<Integer> WRITE = Setting.integer("synod.quorum.write", 0, 0, 1000,
      "flexible quorums: number of acceptors that must vote for a value; 0: the smallest number"
          + " that intersects with the read quorums");

  private static final QuorumParameters PARAMETERS =
      QuorumParameters.of("flexible").and("read", READ).and("write", WRITE);

  @Override
  public String name() {
    return "flexible";
  }

  @Override
  public String description() {
    return "any r acceptors read, any w write, with r + w more than all";
  }

  @Override
  public List<Setting<?>> settings() {
    return List.of(READ, WRITE);
  }

  @Override
  public String spec(Settings settings) {
    return PARAMETERS.spec(settings);
  }

  /** Accepts {@code read} and {@code write}; if one is missing, it follows from the other. */
  @Override
  public Settings with(Settings settings, Map<String, String> parameters) {
    return PARAMETERS.with(settings, parameters);
  }

  @Override
  public List<String> validate(Settings settings) {
    if (settings.get(READ) == 0 && settings.get(WRITE) == 0) {
      return List.of(chosen() + " needs " + READ.key() + " or " + WRITE.key() + " (or both)");
    }
    return List.of();
  }

  @Override
  public QuorumSystem create(List<NodeId> acceptors, Settings settings) {
    for (String contradiction : validate(settings)) {
      throw new IllegalArgumentException(contradiction);
    }
    int size = acceptors.size();
    int read = within(size, READ, settings);
    int write = within(size, WRITE, settings);
    read = read == 0 ? size + 1 - write : read;
    write = write == 0 ? size + 1 - read : write;
    String keys = READ.key() + " = " + read + " and " + WRITE.key() + " = " + write;
    return ThresholdQuorums.counted(acceptors, read, write, keys);
  }

  private int within(int size, Setting<Integer> setting, Settings settings) {
    int value = settings.get(setting);
    if (value > size) {
      throw new IllegalArgumentException(
          setting.key() + " = " + value + ", but there are only " + size + " acceptors");
    }
    return value;
  }

  private String chosen() {
    return slot().key() + " = " + name();
  }
}
