package io.synod.commands.cli;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The JSON object that a command with {@code --json} prints as the last line of stdout. Fields keep
 * their order; values are anything that Jackson can write (numbers, text, lists, maps, null).
 */
public final class JsonLine {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  private final Map<String, Object> fields = new LinkedHashMap<>();

  /** Adds a field; {@code null} is written as null. Returns this object. */
  public JsonLine put(String name, Object value) {
    fields.put(name, value);
    return this;
  }

  /** The object on one line, without a line end. */
  @Override
  public String toString() {
    try {
      return MAPPER.writeValueAsString(fields);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("a field cannot be written as JSON", e);
    }
  }

  /** Prints the line and flushes. */
  public void print(PrintWriter out) {
    out.println(this);
    out.flush();
    if (out instanceof CommandOutput output) {
      output.jsonPrinted();
    }
  }
}
