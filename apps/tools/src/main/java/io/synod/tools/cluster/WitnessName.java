package io.synod.tools.cluster;

import io.synod.node.variant.VariantText;
import io.synod.testkit.simulator.Variants;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Tools that supply a witness themselves take {@code witness} like the name of a variant. */
public final class WitnessName {
  /** The variant of the nodes beside a witness. */
  public static final String BASE = "cheap-paxos";

  private WitnessName() {}

  /** The variant of the nodes, which begins with {@link #BASE}, if a part is {@code witness}. */
  public static Optional<String> ofNodes(String name) {
    List<String> parts = new ArrayList<>(parts(name));
    if (!parts.remove(Variants.WITNESS)) {
      return Optional.empty();
    }
    parts.add(0, BASE);
    return Optional.of(String.join(VariantText.AND, parts));
  }

  /** The name with {@code witness} in small letters. */
  public static String spelled(String name) {
    return String.join(VariantText.AND, parts(name));
  }

  private static List<String> parts(String name) {
    return Stream.of(name.split(Pattern.quote(VariantText.AND), -1))
        .map(part -> part.equalsIgnoreCase(Variants.WITNESS) ? Variants.WITNESS : part).toList();
  }
}
