package io.synod.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.synod.api.model.Value;
import java.lang.reflect.RecordComponent;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Records of the API as JSON, field by field, without the help of Synod's own encodings. */
final class Fields {
  static final String TYPE = "@";
  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

  private Fields() {}

  static JsonNode of(Object value) {
    return of(value, JSON.missingNode());
  }

  /** Compares the fields that an earlier release had; a record may have got more since. */
  static void check(String what, Object value, JsonNode expected) {
    assertThat(of(value, expected)).as(what).isEqualTo(expected);
  }

  private static JsonNode of(Object value, JsonNode shape) {
    if (value instanceof Record) {
      return record(value, shape);
    } else if (value instanceof Value bytes) {
      return of(bytes.bytes(), shape);
    } else if (value instanceof byte[] bytes) {
      return JSON.textNode(HexFormat.of().formatHex(bytes));
    } else if (value instanceof Optional<?> optional) {
      return of(optional.stream().toList(), shape);
    } else if (value instanceof Map<?, ?> map) {
      return of(map.entrySet().stream().sorted(Comparator.comparing(e -> of(e.getKey()).toString()))
          .map(entry -> List.of(entry.getKey(), entry.getValue())).toList(), shape);
    } else if (value instanceof List<?> list) {
      ArrayNode array = JSON.arrayNode();
      list.forEach(element -> array.add(of(element, shape.path(array.size()))));
      return array;
    }
    return JSON.textNode(value.toString());
  }

  private static JsonNode record(Object value, JsonNode shape) {
    ObjectNode fields = JSON.objectNode().put(TYPE, value.getClass().getSimpleName());
    Stream<String> names = fields.get(TYPE).equals(shape.get(TYPE))
        ? shape.propertyStream().map(Map.Entry::getKey).filter(name -> !name.equals(TYPE))
        : Stream.of(value.getClass().getRecordComponents()).map(RecordComponent::getName);
    for (String name : names.toList()) {
      try {
        fields.set(name, of(value.getClass().getMethod(name).invoke(value), shape.path(name)));
      } catch (ReflectiveOperationException e) {
        throw new AssertionError("cannot call " + name + "() of " + value.getClass(), e);
      }
    }
    return fields;
  }
}
