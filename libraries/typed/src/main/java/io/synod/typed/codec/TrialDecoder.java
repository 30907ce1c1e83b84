package io.synod.typed.codec;

import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Reads a snapshot that was just encoded, and fails unless it gets the state that was saved.
 * Decoding calls code of the application: constructors, {@code equals} and {@code compareTo}.
 */
class TrialDecoder extends SnapshotDecoder {
  private final Set<Object> shared = Collections.newSetFromMap(new IdentityHashMap<>());
  /** In format 4, only these can become {@link #shared}. */
  private final Set<Object> kept = Collections.newSetFromMap(new IdentityHashMap<>());
  /** The objects of which a constructor has kept only a copy, and the fields. */
  private final IdentityHashMap<Object, String> copied = new IdentityHashMap<>();
  boolean checks = true;

  TrialDecoder(AppKryo kryo, byte[] bytes) {
    super(kryo, bytes);
  }

  TrialDecoder(AppKryo kryo, InputStream stream) {
    super(kryo, stream);
  }

  @Override
  void mayAppearAgain(Object value) {
    if (isExact()) {
      kept.add(value);
    }
  }

  @Override
  Object shared(Object value) {
    shared.add(value);
    requireNotBoth(value);
    return value;
  }

  @Override
  void filled(int elements, int size) {
    if (checks && size != elements) {
      throw new IllegalArgumentException("a set or map has elements that have become equal: do not"
          + " change an element or a key after it was added");
    }
  }

  @Override
  void created(Object record, RecordField field, Object given) {
    if (!checks) {
      return;
    }
    Object held = given == null ? field.stored(record) : field.held(record);
    if (!Objects.equals(given, held)
        && !Arrays.equals(canonical(field, given), canonical(field, held))) {
      throw new IllegalArgumentException("the constructor changes " + field.name()
          + " again: it must keep a value that the record already had");
    }
    findCopies(field, given, held);
  }

  private byte[] canonical(RecordField field, Object value) {
    Encoder out = new CanonicalEncoder(kryo);
    field.codec().orNull().write(out, value);
    return out.toBytes();
  }

  /** The two values are equal. A constructor may also copy what is inside of a collection. */
  private void findCopies(RecordField field, Object given, Object held) {
    if (given == held || held == null
        || kryo.wrappers.unwrap(given) == kryo.wrappers.unwrap(held)) {
      return;
    }
    Object real = kryo.wrappers.unwrap(given);
    if (kept.contains(given) && Container.ofClass(given).orElse(null) == Container.SYNCHRONIZED) {
      copied.put(given, field.name()); // a command can change the content through it
      requireNotBoth(given);
    }
    if (isExact() ? kept.contains(real) : real instanceof Collection<?>
        || real instanceof Map<?, ?> || real instanceof byte[] || real instanceof Record) {
      copied.put(real, field.name());
      requireNotBoth(real);
    }
    if (given instanceof Optional<?> one && held instanceof Optional<?> other && one.isPresent()) {
      findCopies(field, one.get(), other.orElseThrow());
    } else if (given instanceof List<?> list && held instanceof List<?>) {
      List<?> copy = new ArrayList<>((List<?>) held);
      int position = 0;
      for (Object element : list) {
        findCopies(field, element, copy.get(position++));
      }
    } else if (given instanceof Map<?, ?> map && held instanceof Map<?, ?> copy) {
      map.forEach((key, value) -> Optional.ofNullable(copy.get(key))
          .ifPresent(other -> findCopies(field, value, other)));
    }
  }

  private void requireNotBoth(Object value) {
    if (shared.contains(value) && copied.containsKey(value)) {
      throw new IllegalArgumentException("the constructor copies " + copied.get(value)
          + ", which another field shares: give each field an object of its own");
    }
  }
}
