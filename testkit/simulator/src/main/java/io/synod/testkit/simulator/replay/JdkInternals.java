package io.synod.testkit.simulator.replay;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What the JDK offers no API for: the target of a lambda, and the salt of {@code Set.of}. If a JDK
 * has changed these, the methods throw an IllegalStateException, and the check is left out.
 */
final class JdkInternals {
  private static final int TRUSTED = -1;
  private static final String COLLECTIONS = "java.util.ImmutableCollections";

  private final MethodHandles.Lookup lookup = call(() -> (MethodHandles.Lookup) constructor(
      MethodHandles.Lookup.class,
      MethodHandles.Lookup.class.getDeclaredConstructor(Class.class, Class.class, int.class))
      .newInstance(Object.class, null, TRUSTED));

  /** Where an iteration over {@code Set.of} begins, as a fraction of 2^32, and its direction. */
  record SetOrder(long start, boolean ascends) {}

  private interface Call<T> {
    T run() throws Throwable;
  }

  private static <T> T call(Call<T> call) {
    try {
      return call.run();
    } catch (Throwable e) {
      throw new IllegalStateException("this JDK does not give access: " + e, e);
    }
  }

  /** By reflection, because javac's warning about this class cannot be suppressed. */
  private static Constructor<?> constructor(Class<?> type, Constructor<?> toRun)
      throws ReflectiveOperationException {
    Class<?> factory = Class.forName("sun.reflect.ReflectionFactory");
    return (Constructor<?>) factory
        .getMethod("newConstructorForSerialization", Class.class, Constructor.class)
        .invoke(factory.getMethod("getReflectionFactory").invoke(null), type, toRun);
  }

  /** An instance whose constructor has not run. */
  static Object blank(Class<?> type) throws ReflectiveOperationException {
    return constructor(type, Object.class.getConstructor()).newInstance();
  }

  MethodHandle handle(Executable code) {
    return call(() -> code instanceof Method method ? lookup.unreflect(method)
        : lookup.unreflectConstructor((Constructor<?>) code)).asFixedArity();
  }

  MethodHandle defaultMethod(Method method) {
    return call(() -> lookup.unreflectSpecial(method, method.getDeclaringClass())).asFixedArity();
  }

  Object read(Field field, Object owner) {
    return call(() -> Modifier.isStatic(field.getModifiers())
        ? lookup.unreflectGetter(field).invoke() : lookup.unreflectGetter(field).invoke(owner));
  }

  boolean isInitialized(Class<?> type) {
    return call(() -> {
      Class<?> unsafe = Class.forName("jdk.internal.misc.Unsafe");
      return !(boolean) handle(unsafe.getMethod("shouldBeInitialized", Class.class))
          .invoke(handle(unsafe.getMethod("getUnsafe")).invoke(), type);
    });
  }

  /** The methods and constructors that this class calls. */
  List<Executable> calledBy(Class<?> type) {
    return constants(type, "METHODREF", "getMethodAt", Executable.class);
  }

  /** The loaded classes that this class names. */
  List<Class<?>> namedBy(Class<?> type) {
    return constants(type, "CLASS", "getClassAtIfLoaded", Object.class).stream()
        .<Class<?>>map(one -> (Class<?>) one).toList();
  }

  private <T> List<T> constants(Class<?> type, String tag, String getter, Class<T> kind) {
    return call(() -> {
      Object pool = handle(Class.class.getDeclaredMethod("getConstantPool")).invoke(type);
      int size = (int) handle(pool.getClass().getMethod("getSize")).invoke(pool);
      MethodHandle tags = handle(pool.getClass().getMethod("getTagAt", int.class));
      MethodHandle values = handle(pool.getClass().getMethod(getter, int.class));
      List<T> found = new ArrayList<>();
      for (int i = 1; i < size; i++) {
        if (tagAt(tags, pool, i).endsWith(tag)) {
          Optional.ofNullable(kind.cast(values.invoke(pool, i))).ifPresent(found::add);
        }
      }
      return found;
    });
  }

  private static String tagAt(MethodHandle tags, Object pool, int index) throws Throwable {
    try {
      return tags.invoke(pool, index).toString();
    } catch (IllegalArgumentException dynamicConstant) {
      return "";
    }
  }

  SetOrder setOrder() {
    return call(() -> new SetOrder(
        (long) read(Class.forName(COLLECTIONS).getDeclaredField("SALT32L"), null),
        (boolean) read(Class.forName(COLLECTIONS).getDeclaredField("REVERSE"), null)));
  }

  /** Only for a JVM that has just started, and whose compiler leaves these classes alone. */
  void impose(SetOrder order) {
    call(() -> {
      Class<?> owner = Class.forName(COLLECTIONS);
      lookup.findStaticSetter(owner, "SALT32L", long.class).invoke(order.start() & 0xFFFF_FFFFL);
      return lookup.findStaticSetter(owner, "REVERSE", boolean.class).invoke(order.ascends());
    });
  }
}
