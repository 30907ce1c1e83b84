package io.synod.compatibility.surface;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.Locale;

/** Lists the path and the type of each value in a JSON text, such as {@code .members[].id}. */
final class JsonShape {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  private JsonShape() {}

  static JsonNode parse(String text) {
    try {
      return MAPPER.readTree(text);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("not JSON: " + text, e);
    }
  }

  static void add(String path, JsonNode value, Listing listing) {
    listing.add(path);
    if (!value.isNull()) {
      listing.add(path, Facts.json(value.isIntegralNumber()
          ? "integer" : value.getNodeType().name().toLowerCase(Locale.ROOT)));
    }
    if (value.isArray()) {
      listing.add(path + "[]"); // also if it is empty in this run
      value.forEach(element -> add(path + "[]", element, listing));
    }
    value.properties()
        .forEach(field -> add(path + "." + field.getKey(), field.getValue(), listing));
  }
}
