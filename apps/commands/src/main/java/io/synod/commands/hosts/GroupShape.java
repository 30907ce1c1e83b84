package io.synod.commands.hosts;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import picocli.CommandLine.Option;

/** The options that say what a new group is like. */
final class GroupShape {
  @Option(names = "--variant", paramLabel = "NAME", defaultValue = "multi-paxos",
      description = "a name of 'synod variants' (default: ${DEFAULT-VALUE})")
  private String variant;

  @Option(names = "--copies", paramLabel = "N",
      description = "hosts with a replica (default: 2 for vertical-paxos, otherwise 3)")
  private Integer copies;

  String variant() {
    return variant;
  }

  /** @param hosts how many are named; 0 stands for the usual number of the variant */
  int copies(int hosts) {
    return copies == null ? hosts : copies;
  }

  ObjectNode creation(List<String> names, int hosts) {
    ObjectNode change = ChangeCommand.object().put("kind", "create").put("variant", variant())
        .put("copies", copies(hosts));
    names.forEach(change.putArray("groups")::add);
    return change;
  }
}
