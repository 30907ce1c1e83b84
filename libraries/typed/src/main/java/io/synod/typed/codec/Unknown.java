package io.synod.typed.codec;

import com.esotericsoftware.kryo.kryo5.KryoException;

/**
 * Stands for a value of a later version of the application, in a field that a client leaves out.
 *
 * @param what names the record or constant, for the case that another field needs the value
 */
record Unknown(String what) {
  /** A decoding has met such a value in a field that it cannot leave out. */
  static final class NeededException extends KryoException {
    private static final long serialVersionUID = 1L;

    NeededException(String what) {
      super("it has " + what + ", which this release of the application lacks: update this client");
    }
  }
}
