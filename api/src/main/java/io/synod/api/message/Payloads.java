package io.synod.api.message;

import io.synod.api.model.Value;
import java.util.List;
import java.util.function.ToIntFunction;

/** Adds up sizes without a stream, because every message is measured. */
final class Payloads {
  private Payloads() {}

  static long of(List<Value> values) {
    return of(values, Value::size);
  }

  static <T> long of(List<T> parts, ToIntFunction<T> size) {
    long sum = 0;
    for (int i = 0; i < parts.size(); i++) {
      sum += size.applyAsInt(parts.get(i));
    }
    return sum;
  }
}
