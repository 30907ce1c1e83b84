package io.synod.codec;

import com.esotericsoftware.kryo.kryo5.KryoException;
import com.esotericsoftware.kryo.kryo5.Registration;
import com.esotericsoftware.kryo.kryo5.io.Input;
import com.esotericsoftware.kryo.kryo5.util.DefaultClassResolver;

/**
 * Accepts types by number only. Kryo's own resolver would load a class whose name is in a message
 * before it finds that the class is not registered.
 */
final class RegisteredTypesResolver extends DefaultClassResolver {
  @Override
  protected Registration readName(Input input) {
    throw new KryoException("a type by name");
  }
}
