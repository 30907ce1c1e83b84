package io.synod.rules;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.lang.ArchRule;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Which module may use which, over the packages below one root. */
final class LayerRules {
  /** Each pure module and the other pure modules it may use, lowest first. */
  static final Map<String, List<String>> LAYERS = layers();

  private final String root;

  LayerRules(String root) {
    this.root = root;
  }

  List<ArchRule> all() {
    List<ArchRule> rules = new ArrayList<>();
    rules.add(apiUsesTheJdkOnly());
    LAYERS.keySet().forEach(layer -> rules.add(layerUsesLowerLayersOnly(layer)));
    return rules;
  }

  ArchRule apiUsesTheJdkOnly() {
    return noClasses()
        .that()
        .resideInAPackage(root + ".api..")
        .should()
        .dependOnClassesThat(not(resideInAnyPackage("java..", root + ".api..")))
        .because("code that uses the api must not inherit our choice of libraries")
        .allowEmptyShould(true);
  }

  ArchRule layerUsesLowerLayersOnly(String layer) {
    List<String> allowed = new ArrayList<>();
    allowed.add(root + ".api..");
    allowed.add(root + "." + layer + "..");
    LAYERS.get(layer).forEach(lower -> allowed.add(root + "." + lower + ".."));
    return noClasses()
        .that()
        .resideInAPackage(root + "." + layer + "..")
        .should()
        .dependOnClassesThat(
            resideInAPackage(root + "..")
                .and(not(resideInAnyPackage(allowed.toArray(String[]::new)))))
        .because(layer + " may use the api and " + LAYERS.get(layer) + " only")
        .allowEmptyShould(true);
  }

  private static Map<String, List<String>> layers() {
    Map<String, List<String>> layers = new LinkedHashMap<>();
    layers.put("quorum", List.of());
    layers.put("retransmission", List.of());
    layers.put("legacy", List.of());
    layers.put("register", List.of("quorum", "retransmission"));
    layers.put("passive", List.of("register"));
    layers.put("consensus", List.of("quorum", "retransmission", "register"));
    layers.put("broadcast", List.of("quorum", "retransmission", "register", "consensus"));
    layers.put("replication", List.of("retransmission", "legacy"));
    // Beside the others: they know a leader, or a shared memory, through the api only.
    layers.put("election", List.of("quorum", "retransmission"));
    layers.put("abd", List.of("quorum", "retransmission"));
    // The papers' own algorithms, to be read: they use nothing, and nothing uses them.
    layers.put("figures", List.of());
    layers.put("reconfig", List.of("quorum", "retransmission"));
    // Above them: it connects the layers of one node.
    layers.put("node", List.of("retransmission", "replication", "reconfig"));
    return Collections.unmodifiableMap(layers);
  }
}
