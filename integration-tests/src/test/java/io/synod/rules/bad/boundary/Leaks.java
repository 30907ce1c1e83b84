package io.synod.rules.bad.boundary;

import io.synod.codec.KryoCodec;
import java.util.List;
import java.util.function.Supplier;

/** A stable type that names an internal one in each possible place. */
public abstract class Leaks {
  protected KryoCodec[] field;

  public Leaks(KryoCodec codec) {}

  public abstract KryoCodec result();

  protected abstract void argument(List<? super KryoCodec> codecs);

  public abstract <T extends Comparable<KryoCodec>> T bound();

  public abstract void thrown() throws Hidden;

  public abstract Hidden hidden();

  /** Users cannot call it. */
  void allowed(KryoCodec codec) {}

  public interface Subtype extends Supplier<KryoCodec> {}

  static final class Hidden extends Exception {}
}
