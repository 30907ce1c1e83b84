package io.synod.model;

import java.util.LinkedHashMap;
import java.util.Map;

/** One step of a trace. {@code Follows} in Trace.tla has the kinds and their fields. */
record TraceStep(String kind, Map<String, Object> fields) {

  static TraceStep of(String kind) {
    return new TraceStep(kind, Map.of());
  }

  TraceStep with(String name, Object value) {
    Map<String, Object> more = new LinkedHashMap<>(fields);
    more.put(name, value);
    return new TraceStep(kind, more);
  }

  boolean is(String other) {
    return kind.equals(other);
  }

  @Override
  public String toString() {
    return kind + " " + fields;
  }
}
