package io.synod.typed.codec;

import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Finds a record that the state may hold by its declaration, but that no snapshot could. */
final class SealedTypes {
  private final Schema schema;
  private final StoredArguments stored;
  private final Set<Class<?>> seen = new HashSet<>();
  private final List<String> found = new ArrayList<>();

  private SealedTypes(ValueCodecs values) {
    this.schema = values.schema;
    this.stored = values.storedArguments;
  }

  /** A sentence for each. They are no error, because an application may never store them. */
  static List<String> withoutNumbers(ValueCodecs values) {
    SealedTypes search = new SealedTypes(values);
    search.visit(values.schema.state(), "the state");
    return search.found;
  }

  private void visit(Type type, String field) {
    stored.of(type).forEach(argument -> visit(argument, field));
    Class<?> raw = ValueCodecs.raw(type);
    if (!seen.add(raw)) {
      return;
    } else if (raw.isRecord()) {
      Stream.of(raw.getRecordComponents())
          .forEach(one -> visit(one.getGenericType(), raw.getSimpleName() + "." + one.getName()));
    } else if (raw.isInterface() && raw.isSealed()) {
      Stream.of(raw.getPermittedSubclasses())
          .filter(subtype -> RecordSerializer.since(subtype) <= schema.version())
          .forEach(subtype -> visitSubtype(subtype, field));
    }
  }

  private void visitSubtype(Class<?> subtype, String field) {
    if ((subtype.isRecord() || subtype.isEnum()) && !schema.numbers().containsValue(subtype)) {
      found.add(field + " can hold a " + subtype.getName() + ", which has no number, so snapshots"
          + " would fail: add it to Types. For a cluster that exists, also mark it with @Since("
          + (schema.version() + 1) + "), and raise the version");
    } else {
      visit(subtype, field);
    }
  }
}
