package io.synod.typed.codec;

import com.esotericsoftware.kryo.kryo5.Kryo;
import com.esotericsoftware.kryo.kryo5.KryoException;
import com.esotericsoftware.kryo.kryo5.Registration;
import com.esotericsoftware.kryo.kryo5.io.Input;
import com.esotericsoftware.kryo.kryo5.util.DefaultClassResolver;

/** The Kryo of one {@link Codec}, with what its encoders and decoders share. For one thread. */
final class AppKryo extends Kryo {
  final Codecs codecs;
  final Schema.TableAccess tables;
  final Immutables immutables;
  final SerialForm serial = new SerialForm();
  final Wrappers wrappers = new Wrappers(serial);

  AppKryo(Codecs codecs) {
    super(new NumbersOnly(), null);
    this.codecs = codecs;
    this.tables = codecs.schema.tables();
    this.immutables = new Immutables(codecs.schema.ownValues().keySet());
  }

  @Override
  @SuppressWarnings("rawtypes") // as declared by Kryo
  protected String unregisteredClassMessage(Class type) {
    return ValueCodecs.withoutNumber(type);
  }

  /** Refuses classes by name, which Kryo would load before it finds that they have no number. */
  private static final class NumbersOnly extends DefaultClassResolver {
    @Override
    protected Registration readName(Input input) {
      throw new KryoException("a class by name");
    }
  }
}
