package io.synod.runtime.config.check;

import io.synod.abd.AbdSettings;
import io.synod.api.plugin.Setting;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.config.text.SettingText;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Warns of limits that the memory of a process cannot bear. Unlike a queue, they cannot shrink to a
 * share of the heap, because clients and peers rely on them. The configuration cannot know this:
 * the process that checks it may have another heap than the node.
 *
 * @param heap bytes
 * @param direct the bytes of direct buffers that the JVM allows
 */
public record MemoryNeeds(long heap, long direct) {
  private static final long MB = 1 << 20;
  /** The heap of a node that holds nothing. */
  private static final long BASE = 16 * MB;
  private static final String DIRECT_FLAG = "-XX:MaxDirectMemorySize=";
  private static final String HERE = "";
  private static final String EVERYWHERE = " on all nodes";
  private static final String OF_THE_CLUSTER = ", here and with 'synod limits set'";

  /**
   * The limits are named by their keys, because the server need not be on the class path. A command
   * needs the most where it is submitted, encoded from a record and decoded again; one of plain
   * bytes needs 6 times its size.
   */
  private static final Map<String, Need> NEEDS = Map.of(
      ReplicationSettings.MAX_COMMAND.key(), new Need(9, 6, EVERYWHERE),
      AbdSettings.MAX_VALUE.key(), new Need(9, 6, EVERYWHERE),
      ReplicationSettings.MAX_RESULT.key(), new Need(4, 0, OF_THE_CLUSTER),
      ReplicationSettings.MAX_KEPT_RESULTS.key(), new Need(2, 0, OF_THE_CLUSTER),
      "synod.resp.max-request", new Need(6, 6, HERE),
      "synod.resp.max-memory", new Need(2, 2, HERE));

  /** Multiples of the value of a key, and where to lower it. */
  private record Need(int inHeap, int inDirect, String where) {}

  /** With the limits of this JVM. */
  public static MemoryNeeds ofThisProcess() {
    long heap = Runtime.getRuntime().maxMemory();
    return of(heap, ManagementFactory.getRuntimeMXBean().getInputArguments());
  }

  static MemoryNeeds of(long heap, List<String> flags) {
    return new MemoryNeeds(heap, flags.stream().filter(flag -> flag.startsWith(DIRECT_FLAG))
        .reduce((earlier, last) -> last).map(flag -> bytes(flag.substring(DIRECT_FLAG.length())))
        .orElse(heap));
  }

  private static long bytes(String size) {
    int unit = "kmgt".indexOf(Character.toLowerCase(size.charAt(size.length() - 1))) + 1;
    String number = unit == 0 ? size : size.substring(0, size.length() - 1);
    return (number.matches("0[xX].*") ? Long.decode(number) : Long.parseLong(number)) << 10 * unit;
  }

  /**
   * One text for each limit, without a final full stop. A default causes none, because few
   * applications come near it.
   */
  public List<String> warnings(NodeConfig config) {
    List<String> warnings = new ArrayList<>();
    for (NodeConfig.Value value : config.values()) {
      Setting<?> setting = value.setting();
      if (NEEDS.containsKey(setting.key()) && config.get(setting) instanceof Long bytes
          && setting.defaultValue() instanceof Long usual && bytes > usual) {
        warning(setting.key(), bytes, usual).ifPresent(warnings::add);
      }
    }
    return warnings;
  }

  private Optional<String> warning(String key, long bytes, long usual) {
    Need need = NEEDS.get(key);
    long fits = Math.min((heap - BASE) / need.inHeap,
        need.inDirect == 0 ? Long.MAX_VALUE : direct / need.inDirect);
    if (bytes <= fits) {
      return Optional.empty();
    }
    List<String> lacks = new ArrayList<>();
    List<String> flags = new ArrayList<>();
    long inHeap = BASE + need.inHeap * bytes;
    if (inHeap > heap) {
      lacks.add(megabytes(inHeap) + " of heap besides the state, but the heap has " + shown(heap));
      flags.add("-Xmx" + megabytes(inHeap + inHeap / 7)); // a collector keeps up to a ninth back
    }
    long inDirect = need.inDirect * bytes;
    if (inDirect > direct && direct != heap) { // without its flag, it grows with the heap
      lacks.add(megabytes(inDirect) + " of direct memory, but Java allows " + shown(direct));
      flags.add(DIRECT_FLAG + megabytes(inDirect));
    }
    return Optional.of(key + " = " + SettingText.show(bytes) + " needs up to "
        + String.join(", and ", lacks) + ", so this process may run out of memory. Start it with "
        + String.join(" ", flags) + " or more, or lower the key to "
        + SettingText.show(Math.max(usual, fits / MB * MB)) + need.where);
  }

  private static String megabytes(long needed) {
    return shown(needed + MB - 1);
  }

  private static String shown(long bytes) {
    return bytes / MB + "M";
  }

  /** The cause and the next step, if that failure is a lack of heap or of direct memory. */
  public static Optional<String> advice(Throwable failure) {
    String text = String.valueOf(failure.getMessage()).toLowerCase(Locale.ROOT);
    boolean isDirect = text.contains("direct");
    if (!(failure instanceof OutOfMemoryError)
        || !isDirect && !text.contains("heap") && !text.contains("gc overhead")) {
      return Optional.empty();
    }
    return Optional.of(failure + ". " + (isDirect
        ? "The direct memory may be too small for a large command. Start with a larger -Xmx, or"
            + " raise -XX:MaxDirectMemorySize if it is set"
        : "The heap of " + shown(Runtime.getRuntime().maxMemory()) + " is too small for the state,"
            + " or for a large command in the log. Start with a larger -Xmx")
        + ". A lower " + ReplicationSettings.MAX_COMMAND.key() + " does not remove a command that"
        + " the log already has");
  }
}
