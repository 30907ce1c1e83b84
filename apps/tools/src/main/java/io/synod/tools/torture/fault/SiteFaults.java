package io.synod.tools.torture.fault;

import com.fasterxml.jackson.databind.JsonNode;
import io.synod.api.model.SitePath;
import io.synod.tools.torture.fault.Fault.Loses;
import io.synod.tools.torture.fault.Fault.Need;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A whole site fails. If the status has said that the service continues then, it must. */
final class SiteFaults {
  private SiteFaults() {}

  /** The servers in one site or region, and whether the others can go on without them. */
  private record Target(String site, List<Integer> nodes, boolean isSurvived) {}

  static List<Fault> all() {
    return List.of(
        new Fault("site-lost", Need.SITES, Loses.MAJORITY, SiteFaults::lose).withoutChanges(),
        new Fault("site-cut", Need.SITES, Loses.NOTHING, SiteFaults::cut).withoutChanges());
  }

  private static void lose(Scene scene) throws IOException, InterruptedException {
    Target target = choose(scene);
    scene.say("kill -9 all servers in " + target.site());
    scene.cluster.kill(target.nodes());
    hold(scene, target);
    scene.start(target.nodes());
  }

  private static void cut(Scene scene) throws InterruptedException {
    Target target = choose(scene);
    scene.say("no connection between " + target.site() + " and the other sites");
    List<Integer> others = new ArrayList<>(scene.all());
    others.removeAll(target.nodes());
    NetworkFaults.separate(scene, target.nodes(), others, () -> hold(scene, target));
  }

  private static void hold(Scene scene, Target target) throws InterruptedException {
    if (target.isSurvived()) {
      scene.holdWithout(target.nodes(), "the site " + target.site());
    } else {
      scene.hold();
    }
  }

  private static Target choose(Scene scene) {
    String ofMember = scene.cluster.seat(scene.victim()).site().orElseThrow();
    String site = scene.random.nextBoolean() ? ofMember : SitePath.parts(ofMember).get(0);
    Optional<JsonNode> status = scene.watch.leader().flatMap(scene.cluster::status);
    List<Integer> nodes = scene.all().stream()
        .filter(node -> SitePath.isIn(scene.cluster.seat(node).site().orElseThrow(), site))
        .toList();
    return new Target(site, nodes,
        status.stream().flatMap(said -> said.path("sites").valueStream()).anyMatch(each ->
            each.path("site").asText().equals(site)
                && each.path("loss").asText().equals("continues")));
  }
}
