package io.synod.api.host;

import io.synod.api.MayGrow;
import io.synod.api.node.Health;
import java.util.List;
import java.util.Optional;

/**
 * All hosts and groups of a cluster, by name.
 *
 * <p>Later releases may add components.
 *
 * @param master the group of the master; empty until this host has heard of it
 * @param problems what keeps the asked host from working fully, each with the next step
 * @param warnings what needs an operator although the asked host works, each with the next step
 */
@MayGrow
public record Overview(
    List<HostInfo> hosts, List<GroupStatus> groups, Optional<GroupStatus> master,
    List<String> problems, List<String> warnings) {
  /** An overview without warnings. */
  public Overview(List<HostInfo> hosts, List<GroupStatus> groups, Optional<GroupStatus> master,
      List<String> problems) {
    this(hosts, groups, master, problems, List.of());
  }

  /** Copies the lists. */
  public Overview {
    hosts = List.copyOf(hosts);
    groups = List.copyOf(groups);
    problems = List.copyOf(problems);
    warnings = List.copyOf(warnings);
  }

  /** That of the asked host: its {@link #problems} and {@link #warnings}, each as one text. */
  public Health health() {
    return new Health(joined(problems), joined(warnings));
  }

  private static Optional<String> joined(List<String> sentences) {
    return sentences.stream().reduce((one, next) -> one + ". " + next);
  }
}
