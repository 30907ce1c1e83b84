package io.synod.admin.http;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;

/** Reads the body of a request, which must have one meaning only. */
public final class JsonBody {
  private JsonBody() {}

  /**
   * The one JSON value of a body; a missing node if the body is empty.
   *
   * @throws IllegalArgumentException with the cause and its place, but without any value, because
   *     an address may have a password
   */
  public static JsonNode read(byte[] body) {
    try (JsonParser parser = Json.MAPPER.createParser(body)) {
      return read(parser.enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION));
    } catch (IOException e) {
      throw new IllegalArgumentException("the body is not JSON in UTF-8", e);
    }
  }

  private static JsonNode read(JsonParser parser) throws IOException {
    JsonNode value = null;
    try {
      value = Json.MAPPER.readTree(parser);
      if (value == null || parser.nextToken() == null) {
        return value == null ? MissingNode.getInstance() : value;
      }
    } catch (JsonProcessingException e) {
      if (value == null) {
        throw new IllegalArgumentException("the body is not JSON: " + cause(e, parser), e);
      }
    }
    throw new IllegalArgumentException("the body is not JSON: text follows the object");
  }

  private static String cause(JsonProcessingException error, JsonParser parser) throws IOException {
    String message = error.getOriginalMessage();
    if (message.startsWith("Duplicate field")) {
      return "the field '" + parser.currentName() + "' is given twice";
    }
    JsonLocation place = parser.currentLocation();
    String cause = message.contains("nesting depth") ? "it is nested too deeply"
        : message.contains("end-of-input") ? "it ends too early"
        : message.contains("UTF-8") ? "it is not UTF-8"
        : "expected names and texts in double quotes, commas only between values, and no comments";
    return cause + " (line " + place.getLineNr() + ", column " + place.getColumnNr() + ")";
  }
}
