package io.synod.replication.limits;

import io.synod.api.plugin.Settings;
import io.synod.replication.log.LogPosition;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One element of {@code synod.replication.skip}: {@code 1234:17} at a single node, and
 * {@code orders@9f3ac2e1:1234:17} at a host.
 *
 * @param group one life of a group, see {@link #group(String, long)}; empty at a single node
 */
public record SkippedCommand(String group, LogPosition position) {
  private static final Pattern WITH_GROUP = Pattern.compile("([\\w.-]+@[0-9a-f]{8}):(.*)");

  /**
   * Names one life of a group. Its generation would not do, because a cluster that is founded
   * again with the same files repeats the generations.
   *
   * @param token the random number with which the group was created
   */
  public static String group(String name, long token) {
    return name + "@" + HexFormat.of().toHexDigits(Long.hashCode(token));
  }

  /** Refuses text of another form with an IllegalArgumentException. */
  public static List<SkippedCommand> allOf(Settings settings) {
    String text = settings.get(ReplicationSettings.SKIP);
    return text.isBlank() ? List.of()
        : Arrays.stream(text.split(",")).map(SkippedCommand::parse).toList();
  }

  /** The value of the key for one group of a host that has these settings. */
  public static String positionsIn(Settings host, String group) {
    return allOf(host).stream().filter(skip -> skip.group.equals(group))
        .map(skip -> skip.position.toString()).collect(Collectors.joining(","));
  }

  private static SkippedCommand parse(String text) {
    Matcher parts = WITH_GROUP.matcher(text.strip());
    try {
      return parts.matches() ? new SkippedCommand(parts.group(1), LogPosition.parse(parts.group(2)))
          : new SkippedCommand("", LogPosition.parse(text));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(e.getMessage() + ". At a host, copy the value from the"
          + " problem of the stopped group, such as orders@9f3ac2e1:1234:17", e);
    }
  }

  /** The error if a host has these settings. Malformed text is reported elsewhere. */
  public static Optional<String> errorAtHost(Settings settings) {
    return valid(settings).filter(skip -> skip.group.isEmpty()).findFirst().map(skip ->
        ReplicationSettings.SKIP.key() + ": " + skip + " names no group, and every group of a host"
            + " may have a command there. Write GROUP@ID:" + skip + ". Start the host without this"
            + " key: the log and 'synod groups show GROUP' then print the whole value for a group"
            + " that stops");
  }

  /** The error if a single node has these settings. Malformed text is reported elsewhere. */
  public static Optional<String> errorAtNode(Settings settings) {
    return valid(settings).filter(skip -> !skip.group.isEmpty()).findFirst().map(skip ->
        ReplicationSettings.SKIP.key() + ": " + skip + " is a command of a group in a host, but"
            + " this is a single node. Remove the key");
  }

  private static Stream<SkippedCommand> valid(Settings settings) {
    return ReplicationSettings.validateSkip(settings).isPresent()
        ? Stream.empty() : allOf(settings).stream();
  }

  @Override
  public String toString() {
    return group.isEmpty() ? position.toString() : group + ":" + position;
  }
}
