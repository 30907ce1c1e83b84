package io.synod.quorum;

import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The quorums {@code grid}: the acceptors form rows of nearly equal length, filled in the order of
 * ids. One acceptor of each row is a read quorum, and a whole row is a write quorum. With r rows of
 * c acceptors, a read needs r acceptors and a write c; the r rows can share the writes.
 */
public final class GridPlugin implements Plugins.Quorum {
  /** The number of rows. */
  public static final Setting<Integer> ROWS = Setting.integer("synod.quorum.rows", 0, 0, 1000,
      "grid quorums: number of rows; one acceptor of each row is a read quorum, all acceptors of"
          + " one row are a write quorum");

  private static final QuorumParameters PARAMETERS =
      QuorumParameters.of("grid").and("rows", ROWS);

  @Override
  public String name() {
    return "grid";
  }

  @Override
  public String description() {
    return "acceptors in rows: one of each row reads, a whole row writes";
  }

  @Override
  public List<Setting<?>> settings() {
    return List.of(ROWS);
  }

  @Override
  public String spec(Settings settings) {
    return PARAMETERS.spec(settings);
  }

  @Override
  public Settings with(Settings settings, Map<String, String> parameters) {
    return PARAMETERS.with(settings, parameters);
  }

  @Override
  public List<String> validate(Settings settings) {
    return settings.get(ROWS) > 0 ? List.of()
        : List.of(slot().key() + " = " + name() + " needs " + ROWS.key());
  }

  @Override
  public QuorumSystem create(List<NodeId> acceptors, Settings settings) {
    for (String contradiction : validate(settings)) {
      throw new IllegalArgumentException(contradiction);
    }
    int rows = settings.get(ROWS);
    if (rows > acceptors.size()) {
      throw new IllegalArgumentException(ROWS.key() + " = " + rows + ", but there are only "
          + acceptors.size() + " acceptors");
    }
    return ThresholdQuorums.writing(acceptors, Threshold.ofParts(1, IntStream.range(0, rows)
        .mapToObj(row -> whole(row * acceptors.size() / rows, (row + 1) * acceptors.size() / rows))
        .toList()));
  }

  private static Threshold whole(int from, int to) {
    return Threshold.ofAcceptors(to - from, IntStream.range(from, to));
  }
}
