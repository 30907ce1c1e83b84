package io.synod.node.finding;

import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import java.util.Collection;
import java.util.Locale;
import java.util.stream.Collectors;

/** How messages for operators name members. */
public final class MemberText {
  private MemberText() {}

  /** The command that makes the cluster accept the new store of a member. */
  public static String replaceByItself(Member member) {
    return "synod members replace " + member.id() + " " + member.id() + "@" + place(member);
  }

  /** The address of a member in a command. Without its role, the command would change that. */
  public static String place(Member member) {
    boolean usual = member.role() == Role.ACCEPTOR || member.role() == Role.PASSIVE;
    return member.displayAddress()
        + (usual ? "" : "=" + member.role().name().toLowerCase(Locale.ROOT));
  }

  public static String names(Collection<NodeId> ids) {
    return ids.stream().map(NodeId::name).collect(Collectors.joining(" and "));
  }
}
