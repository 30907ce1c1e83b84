package io.synod.integration.hosts;

import io.synod.api.host.GroupPlacement;
import io.synod.api.host.GroupSpec;
import io.synod.api.host.Host;
import io.synod.examples.embedding.Counter;
import io.synod.integration.harness.QuickFounding;
import io.synod.runtime.Synod;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/** An application with four groups at each of its servers. It logs each machine that it makes. */
final class EveryHostProcess {
  static final List<String> GROUPS = List.of("a", "b", "c", "d");
  static final String MADE = "makes a machine for ";

  private EveryHostProcess() {}

  static Host start(String name, String members, String listen, Path data, Consumer<String> made)
      throws Exception {
    Host host = Synod.host().set("synod.node", name).set("synod.members", members)
        .set("synod.listen", listen).set("synod.data", data.toString())
        .set(QuickFounding.KEY, QuickFounding.VALUE).machines(group -> {
          made.accept(MADE + group.name());
          return new Counter();
        }).start();
    GROUPS.forEach(
        group -> host.create(GroupSpec.named(group).placement(GroupPlacement.EVERY_HOST)));
    return host;
  }

  /** The machines that a process with this log has made. */
  static List<String> madeIn(String log) {
    return log.lines().filter(line -> line.contains(MADE))
        .map(line -> line.substring(line.indexOf(MADE))).toList();
  }

  /** Arguments: its name, the first hosts, and its address. */
  public static void main(String[] args) throws Exception {
    start(args[0], args[1], args[2], Path.of(args[0]), LoggerFactory.getLogger("app")::warn);
  }
}
