package io.synod.typed.codec;

import com.esotericsoftware.kryo.kryo5.KryoException;

/**
 * The bytes could be read, but code of the application threw. Unlike other failures of decoding,
 * this can differ between releases with the same layout.
 */
public final class RefusedByApplicationException extends KryoException {
  private static final long serialVersionUID = 1L;

  RefusedByApplicationException(String code, Class<?> type, Throwable thrown) {
    super(code + " of " + type.getSimpleName() + " throws " + thrown, thrown);
  }
}
