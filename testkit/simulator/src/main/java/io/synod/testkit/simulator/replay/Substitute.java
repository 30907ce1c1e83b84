package io.synod.testkit.simulator.replay;

import java.io.Serializable;
import java.lang.invoke.MethodHandle;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Is serialized in place of an object that is not Serializable, and makes a copy of it. */
sealed interface Substitute extends Serializable {
  Object rebuild(JdkInternals jdk) throws Throwable;

  /** Those of the superclasses come last. */
  static List<Field> fieldsOf(Class<?> type) {
    return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
        .flatMap(one -> Stream.of(one.getDeclaredFields()))
        .filter(field -> !Modifier.isStatic(field.getModifiers())).toList();
  }

  /** A method, or a constructor if it has no name. */
  record Code(Class<?> owner, String name, List<Class<?>> parameters) implements Serializable {
    static Code of(Executable code) {
      return new Code(code.getDeclaringClass(), code instanceof Method ? code.getName() : "",
          List.of(code.getParameterTypes()));
    }

    Executable find() throws NoSuchMethodException {
      Class<?>[] types = parameters.toArray(Class<?>[]::new);
      return name.isEmpty()
          ? owner.getDeclaredConstructor(types) : owner.getDeclaredMethod(name, types);
    }
  }

  /** The result of a call. */
  record Made(Code code, List<Object> arguments) implements Substitute {
    @Override
    public Object rebuild(JdkInternals jdk) throws Throwable {
      return jdk.handle(code.find()).invokeWithArguments(arguments);
    }
  }

  /** A lambda or a method reference. */
  record Lambda(List<Class<?>> interfaces, Code code, List<Object> captured) implements Substitute {
    @Override
    public Object rebuild(JdkInternals jdk) throws NoSuchMethodException {
      MethodHandle target = jdk.handle(code.find());
      Object identity = new Object();
      return Proxy.newProxyInstance(ClassLoader.getSystemClassLoader(),
          interfaces.toArray(Class<?>[]::new), (self, method, given) -> {
            if (method.getDeclaringClass() == Object.class) {
              return given == null ? method.invoke(identity) : (Object) (self == given[0]);
            }
            List<Object> all = new ArrayList<>(method.isDefault() ? List.of(self) : captured);
            all.addAll(given == null ? List.of() : Arrays.asList(given));
            return (method.isDefault() ? jdk.defaultMethod(method) : target)
                .invokeWithArguments(all);
          });
    }
  }

  /** An ordinary object. A field that closes a cycle stays null. */
  record Filled(Class<?> type, List<Object> values) implements Substitute {
    @Override
    public Object rebuild(JdkInternals jdk) throws ReflectiveOperationException {
      Object copy = JdkInternals.blank(type);
      Iterator<Object> next = values.iterator();
      for (Field field : fieldsOf(type)) {
        field.setAccessible(true);
        field.set(copy, next.next());
      }
      return copy;
    }
  }

  /** A component of a record class. */
  record Component(Class<?> owner, String name) implements Substitute {
    @Override
    public Object rebuild(JdkInternals jdk) {
      return Stream.of(owner.getRecordComponents()).filter(one -> one.getName().equals(name))
          .findFirst().orElseThrow();
    }
  }
}
