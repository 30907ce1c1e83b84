package io.synod.commands.node;

import io.synod.api.membership.Seat;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.commands.site.SiteLayout;
import io.synod.runtime.config.Variant;
import java.net.URI;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The roles of the members in a small cluster of a variant, if the user does not set them.
 *
 * @param processes how many members are processes
 */
public record ClusterLayout(Variant variant, int processes, SiteLayout sites) {
  /** Without sites. */
  public ClusterLayout(Variant variant, int processes) {
    this(variant, processes, SiteLayout.NONE);
  }

  /** That process with its role and its site. */
  public Seat seat(int index, Seat plain) {
    return sites.place(index, plain.as(role(index)));
  }

  /**
   * The role of the process with this index, counted from zero. A process after the initial members
   * is a full member.
   */
  public Role role(int index) {
    if (index < processes && index > processes / 2
        && VariantPlugins.of(variant).expectsAuxiliaries()) {
      return Role.AUXILIARY;
    }
    return variant.passive().isPresent() ? Role.PROPOSER : Role.ACCEPTOR;
  }

  /** The passive acceptors of the variant. If there are any, only they vote. */
  public List<Seat> passive(UnaryOperator<String> place) {
    return sites.place(variant.passive().stream().flatMap(scheme -> Stream.of("d1", "d2", "d3").map(
        id -> new Seat(NodeId.of(id), URI.create(address(scheme, place.apply(id))), Role.PASSIVE)))
        .toList());
  }

  private static String address(String scheme, String place) {
    return scheme.equals("jdbc") ? "jdbc:h2:file:" + place + "/acceptor;AUTO_SERVER=TRUE"
        : scheme + "://" + place;
  }
}
