package io.synod.node.finding;

import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.api.model.SitePath;
import java.util.Collection;
import java.util.Locale;
import java.util.stream.Collectors;

/** How messages for operators name members. */
public final class MemberText {
  private MemberText() {}

  /** The command that makes the cluster accept the new store of a member. */
  public static String replaceByItself(Member member) {
    return "synod members replace " + member.id() + " " + seat(member);
  }

  /** A member in a command. Without its site and its role, the command would change these. */
  public static String seat(Member member) {
    boolean usual = member.role() == Role.ACCEPTOR || member.role() == Role.PASSIVE;
    return SitePath.prefix(member.site()) + member.id() + "@" + member.displayAddress()
        + (usual ? "" : "=" + member.role().name().toLowerCase(Locale.ROOT));
  }

  public static String names(Collection<NodeId> ids) {
    return ids.stream().map(NodeId::name).collect(Collectors.joining(" and "));
  }
}
