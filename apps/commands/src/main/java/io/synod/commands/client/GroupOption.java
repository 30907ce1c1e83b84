package io.synod.commands.client;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** Lets a command for a node act on the replica of one group at a host. */
public final class GroupOption {
  @Option(names = "--group", paramLabel = "NAME", scope = ScopeType.INHERIT,
      description = "at a host: the group; for snapshot, rebuild and limits it must have a"
          + " replica there")
  private String group;

  public boolean isGiven() {
    return group != null;
  }

  /** The request for that path, which may have parameters. */
  public String path(String path) {
    return group == null ? path : path + (path.contains("?") ? "&" : "?") + "group="
        + URLEncoder.encode(group, StandardCharsets.UTF_8);
  }
}
