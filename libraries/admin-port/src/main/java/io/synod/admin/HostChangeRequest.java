package io.synod.admin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.synod.admin.http.JsonBody;
import io.synod.api.host.GroupId;
import io.synod.api.host.GroupPlacement;
import io.synod.api.host.GroupSpec;
import io.synod.api.host.HostChange;
import io.synod.api.model.NodeId;
import io.synod.node.variant.VariantText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the body of {@code POST /change} and {@code POST /plan}, as docs/http.md describes it. */
public final class HostChangeRequest {
  /** So many names fit into a body. */
  public static final int MAX_GROUPS = 200;

  private static final String EXAMPLE =
      "{\"kind\":\"move\",\"group\":\"a\",\"from\":\"h1\",\"to\":\"h4\"}";

  private HostChangeRequest() {}

  /** Several for the creation of several groups. The exception names the wrong field. */
  static List<HostChange> parse(byte[] body) {
    if (!(JsonBody.read(body) instanceof ObjectNode fields)) {
      throw new IllegalArgumentException("expected a JSON object as the body, such as " + EXAMPLE);
    }
    String kind = text(fields, "kind");
    List<String> known = fieldsOf(kind);
    fields.fieldNames().forEachRemaining(name -> {
      if (!name.equals("kind") && !known.contains(name)) {
        throw new IllegalArgumentException("unknown field '" + name + "'; a change of kind " + kind
            + " has " + String.join(", ", known));
      }
    });
    return switch (kind) {
      case "create" -> creations(fields);
      case "change" -> List.of(configuration(fields));
      case "delete" -> List.of(new HostChange.Delete(
          GroupId.checkedName(text(fields, "group")), flag(fields, "force")));
      case "move" -> List.of(new HostChange.Move(GroupId.checkedName(text(fields, "group")),
          NodeId.of(text(fields, "from")), NodeId.of(text(fields, "to"))));
      case "add-replica" -> List.of(new HostChange.AddReplica(
          GroupId.checkedName(text(fields, "group")), NodeId.of(text(fields, "host"))));
      case "remove-replica" -> List.of(new HostChange.RemoveReplica(
          GroupId.checkedName(text(fields, "group")), NodeId.of(text(fields, "host"))));
      case "place" -> List.of(new HostChange.SetPlacement(
          GroupId.checkedName(text(fields, "group")), placement(text(fields, "placement"))));
      case "unpin" -> List.of(new HostChange.Unpin(GroupId.checkedName(text(fields, "group"))));
      case "drain" -> List.of(new HostChange.Drain(NodeId.of(text(fields, "host"))));
      case "resume" -> List.of(new HostChange.Resume(NodeId.of(text(fields, "host"))));
      default -> List.of(new HostChange.Remove(NodeId.of(text(fields, "host"))));
    };
  }

  private static List<String> fieldsOf(String kind) {
    return switch (kind) {
      case "create" -> List.of("groups", "variant", "copies", "hosts", "passives", "placement");
      case "change" -> List.of("groups", "variant", "quorum", "copies", "passives");
      case "delete" -> List.of("group", "force");
      case "move" -> List.of("group", "from", "to");
      case "add-replica", "remove-replica" -> List.of("group", "host");
      case "place" -> List.of("group", "placement");
      case "unpin" -> List.of("group");
      case "drain", "resume", "remove" -> List.of("host");
      default -> throw new IllegalArgumentException(
          "unknown kind '" + kind + "'; known: create, change, delete, move, unpin, drain, resume,"
              + " remove, add-replica, remove-replica, place");
    };
  }

  private static List<HostChange> creations(ObjectNode fields) {
    List<String> names = groups(fields);
    List<NodeId> hosts = texts(fields, "hosts").stream().map(NodeId::of).toList();
    List<String> passives = texts(fields, "passives");
    if (names.size() > 1 && !passives.isEmpty()) {
      throw new IllegalArgumentException("groups cannot share passive acceptors");
    }
    return names.stream().<HostChange>map(name -> new HostChange.Create(new GroupSpec(name,
        fields.has("variant") ? variant(text(fields, "variant")) : GroupSpec.named(name).variant(),
        copies(fields, hosts.size()), hosts, passives, fields.has("placement")
            ? placement(text(fields, "placement")) : GroupPlacement.AUTOMATIC))).toList();
  }

  /** The reverse of {@link #label}. Refuses with an IllegalArgumentException. */
  public static GroupPlacement placement(String label) {
    return Stream.of(GroupPlacement.values()).filter(kind -> label(kind).equals(label)).findFirst()
        .orElseThrow(() -> new IllegalArgumentException("unknown placement '" + label + "'; known: "
            + Stream.of(GroupPlacement.values()).map(HostChangeRequest::label)
                .collect(Collectors.joining(", "))));
  }

  static String label(GroupPlacement kind) {
    return kind.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private static HostChange configuration(ObjectNode fields) {
    Function<String, Optional<String>> given = name -> Optional.of(name).filter(fields::has);
    return new HostChange.Configure(groups(fields),
        given.apply("variant").map(name -> variant(text(fields, name))),
        given.apply("quorum").map(name -> text(fields, name)), copies(fields, 0),
        given.apply("passives").map(name -> texts(fields, name)));
  }

  private static List<String> groups(ObjectNode fields) {
    List<String> names = texts(fields, "groups");
    if (names.isEmpty() || names.size() > MAX_GROUPS) {
      throw new IllegalArgumentException("expected 1 to " + MAX_GROUPS + " names in 'groups'");
    }
    return names;
  }

  private static int copies(ObjectNode fields, int otherwise) {
    if (fields.has("copies") && !fields.path("copies").isInt()) {
      throw new IllegalArgumentException("expected a whole number as 'copies'");
    }
    return fields.path("copies").asInt(otherwise);
  }

  /** A request must not make a host read a file of the caller's choice. */
  static String variant(String name) {
    if (VariantText.mayHavePath(name)) {
      throw new IllegalArgumentException("expected the name of a variant, not a path; see 'synod"
          + " variants'");
    }
    return name;
  }

  private static boolean flag(ObjectNode fields, String name) {
    if (fields.has(name) && !fields.path(name).isBoolean()) {
      throw new IllegalArgumentException("expected true or false as '" + name + "'");
    }
    return fields.path(name).booleanValue();
  }

  private static String text(ObjectNode fields, String name) {
    return text(fields.path(name), "'" + name + "'");
  }

  private static String text(JsonNode value, String what) {
    if (!value.isTextual()) {
      throw new IllegalArgumentException("expected a text as " + what);
    }
    return value.textValue();
  }

  private static List<String> texts(ObjectNode fields, String name) {
    if (fields.has(name) && !fields.path(name).isArray()) {
      throw new IllegalArgumentException("expected a list as '" + name + "'");
    }
    List<String> texts = new ArrayList<>();
    fields.path(name).forEach(each -> texts.add(text(each, "each of '" + name + "'")));
    return texts;
  }
}
