package io.synod.typed;

import com.esotericsoftware.kryo.kryo5.KryoException;

/** The fields of a record could be read, but its constructor threw. */
final class RefusedByConstructorException extends KryoException {
  private static final long serialVersionUID = 1L;

  RefusedByConstructorException(Class<?> type, Throwable thrown) {
    super("the constructor of " + type.getSimpleName() + " throws " + thrown, thrown);
  }
}
