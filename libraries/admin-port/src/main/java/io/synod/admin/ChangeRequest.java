package io.synod.admin;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.synod.admin.http.Json;
import io.synod.admin.http.JsonBody;
import io.synod.api.membership.Change;
import io.synod.api.membership.Seat;
import io.synod.api.message.KnownError;
import io.synod.api.model.ConsensusMode;
import io.synod.api.model.Era;
import io.synod.api.model.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A change of members as the body of {@code POST /members} and {@code POST /members/plan}: a JSON
 * object. Its field {@code kind} is add, remove, replace, set, quorum, mode or variant. The others
 * depend on it: {@code id} of the member to remove, {@code seats} with the new members,
 * {@code spec} of the quorums (also allowed with {@code set}), {@code mode} of consensus,
 * {@code name} of the variant (which may have {@code seats}). With
 * {@code expectedEra}, the change is refused if another era is active.
 */
public record ChangeRequest(Optional<Era> expected, Change change) {
  private static final String EXAMPLE = "{\"kind\":\"replace\",\"id\":\"n2\","
      + "\"seats\":[\"n4@host:7374\"],\"expectedEra\":0}";

  /** Reads a body; throws an IllegalArgumentException that names the wrong field. */
  public static ChangeRequest parse(byte[] body) {
    ObjectNode fields = object(body);
    String kind = text(fields, "kind");
    Set<String> known = new LinkedHashSet<>(List.of("kind", "expectedEra"));
    known.addAll(fieldsOf(kind));
    fields.fieldNames().forEachRemaining(name -> {
      if (!known.contains(name)) {
        throw new IllegalArgumentException("unknown field '" + name + "'; a change of kind " + kind
            + " has " + String.join(", ", known));
      }
    });
    return new ChangeRequest(era(fields), change(kind, fields));
  }

  private static List<String> fieldsOf(String kind) {
    return switch (kind) {
      case "add" -> List.of("seats");
      case "set" -> List.of("seats", "spec");
      case "remove" -> List.of("id");
      case "replace" -> List.of("id", "seats");
      case "quorum" -> List.of("spec");
      case "mode" -> List.of("mode");
      case "variant" -> List.of("name", "seats");
      default -> throw new IllegalArgumentException(KnownError.UNKNOWN_CHANGE.words() + kind
          + "'; known: add, remove, replace, set, quorum, mode, variant");
    };
  }

  private static Change change(String kind, ObjectNode fields) {
    return switch (kind) {
      case "add" -> new Change.Add(seat(fields));
      case "remove" -> new Change.Remove(NodeId.of(text(fields, "id")));
      case "replace" -> new Change.Replace(NodeId.of(text(fields, "id")), seat(fields));
      case "set" -> fields.has("spec")
          ? new Change.SetWithQuorum(seats(fields), text(fields, "spec"))
          : new Change.SetMembers(seats(fields));
      case "mode" -> new Change.Mode(ConsensusMode.parse(text(fields, "mode")));
      case "variant" ->
          new Change.Variant(text(fields, "name"), fields.has("seats") ? seats(fields) : List.of());
      default -> new Change.Quorum(text(fields, "spec"));
    };
  }

  private static ObjectNode object(byte[] body) {
    if (JsonBody.read(body) instanceof ObjectNode object) {
      return object;
    }
    throw new IllegalArgumentException("expected a JSON object as the body, such as " + EXAMPLE);
  }

  private static String text(ObjectNode fields, String name) {
    return text(fields.path(name), "'" + name + "'");
  }

  private static String text(JsonNode value, String what) {
    if (!value.isTextual()) {
      throw new IllegalArgumentException("expected a text as " + what + ", as in " + EXAMPLE);
    }
    return value.textValue();
  }

  private static Seat seat(ObjectNode fields) {
    List<Seat> seats = seats(fields);
    if (seats.size() != 1) {
      throw new IllegalArgumentException("expected one seat in 'seats', not " + seats.size());
    }
    return seats.get(0);
  }

  private static List<Seat> seats(ObjectNode fields) {
    JsonNode given = fields.path("seats");
    if (!given.isArray()) {
      throw new IllegalArgumentException("expected a list as 'seats', as in " + EXAMPLE);
    }
    List<Seat> seats = new ArrayList<>();
    given.forEach(seat -> seats.add(Seat.parse(text(seat, "each of 'seats'"))));
    return seats;
  }

  private static Optional<Era> era(ObjectNode fields) {
    JsonNode era = fields.path("expectedEra");
    if (era.isMissingNode() || era.isNull()) {
      return Optional.empty();
    }
    if (!era.isIntegralNumber() || !era.canConvertToLong()) {
      throw new IllegalArgumentException("expected a whole number as 'expectedEra', not " + era);
    }
    return Optional.of(new Era(era.longValue()));
  }

  /** The body that {@link #parse} reads. */
  public byte[] toJson() {
    ObjectNode fields = Json.MAPPER.createObjectNode();
    if (change instanceof Change.Add add) {
      put(fields, "add", List.of(add.seat()));
    } else if (change instanceof Change.Remove remove) {
      fields.put("kind", "remove").put("id", remove.id().name());
    } else if (change instanceof Change.Replace replace) {
      put(fields, "replace", List.of(replace.seat())).put("id", replace.old().name());
    } else if (change instanceof Change.SetMembers setMembers) {
      put(fields, "set", setMembers.seats());
    } else if (change instanceof Change.SetWithQuorum setWithQuorum) {
      put(fields, "set", setWithQuorum.seats()).put("spec", setWithQuorum.spec());
    } else if (change instanceof Change.Quorum quorum) {
      fields.put("kind", "quorum").put("spec", quorum.spec());
    } else if (change instanceof Change.Mode mode) {
      fields.put("kind", "mode").put("mode", mode.mode().label());
    } else if (change instanceof Change.Variant variant) {
      put(fields, "variant", variant.seats()).put("name", variant.name());
    } else {
      throw new IllegalStateException("no JSON for " + change);
    }
    expected.ifPresent(era -> fields.put("expectedEra", era.number()));
    try {
      return Json.MAPPER.writeValueAsBytes(fields);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("a change cannot be written as JSON", e);
    }
  }

  private static ObjectNode put(ObjectNode fields, String kind, List<Seat> seats) {
    fields.put("kind", kind);
    seats.forEach(seat -> fields.withArray("seats").add(seat.toString()));
    return fields;
  }
}
