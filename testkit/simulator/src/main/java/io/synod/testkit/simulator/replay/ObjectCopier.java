package io.synod.testkit.simulator.replay;

import io.synod.typed.Types;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.io.Serializable;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.RecordComponent;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Java's serialization, also for lambdas and for objects that are not Serializable. Resources such
 * as threads and sockets become null: a lambda often captures a whole test, but needs little of it.
 * The bytes only go to a child process, so they are trusted.
 */
final class ObjectCopier extends ObjectOutputStream {
  private static final int MAX_OBJECTS = 200_000;

  private final JdkInternals jdk;
  private final Set<Class<?>> classes = new LinkedHashSet<>();
  private boolean complete = true;
  private int objects;

  /** With the classes that the bytes name, and whether no object became null. */
  record Copy(byte[] bytes, Set<Class<?>> classes, boolean isComplete) {}

  private ObjectCopier(OutputStream out, JdkInternals jdk) throws IOException {
    super(out);
    this.jdk = jdk;
    enableReplaceObject(true);
  }

  static Copy write(Object root, JdkInternals jdk) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ObjectCopier out = new ObjectCopier(bytes, jdk)) {
      out.writeObject(root);
      out.flush();
      return new Copy(bytes.toByteArray(), out.classes, out.complete);
    } catch (RuntimeException | StackOverflowError | LinkageError e) {
      throw new IOException("an object cannot be copied: " + e, e);
    }
  }

  static Object read(byte[] bytes, JdkInternals jdk) throws IOException, ClassNotFoundException {
    try (ObjectInputStream in = new ObjectInputStream(new ByteArrayInputStream(bytes)) {
      {
        enableResolveObject(true);
      }

      @Override
      protected Object resolveObject(Object read) throws IOException {
        try {
          return read instanceof Substitute substitute ? substitute.rebuild(jdk) : read;
        } catch (Throwable e) {
          throw new IOException("an object cannot be copied: " + e, e);
        }
      }
    }) {
      return in.readObject();
    }
  }

  static boolean isOfJdk(Class<?> type) {
    return type.getClassLoader() == null
        || type.getClassLoader() == ClassLoader.getPlatformClassLoader();
  }

  @Override
  protected void annotateClass(Class<?> type) {
    classes.add(type);
  }

  @Override
  protected Object replaceObject(Object object) throws IOException {
    if (object == null || object instanceof Throwable) { // a stream also writes why it has failed
      return object;
    } else if (++objects == MAX_OBJECTS) {
      throw new IOException("the supplier holds more than " + MAX_OBJECTS + " objects");
    }
    try {
      return object instanceof Serializable ? object : substitute(object, object.getClass());
    } catch (NoSuchMethodException e) {
      throw new IOException(object.getClass().getName() + " cannot be copied: " + e, e);
    }
  }

  private Substitute substitute(Object object, Class<?> type) throws NoSuchMethodException {
    List<Field> fields = Substitute.fieldsOf(type);
    if (type.isHidden()) {
      return new Substitute.Lambda(
          List.of(type.getInterfaces()), Substitute.Code.of(target(type)), values(object, fields));
    } else if (object instanceof Types<?>) { // its caches follow the fields of its constructor
      Constructor<?> whole = type.getDeclaredConstructors()[0];
      return made(whole, values(object, fields.subList(0, whole.getParameterCount())).toArray());
    } else if (type.isRecord()) {
      Class<?>[] components = fields.stream().map(Field::getType).toArray(Class<?>[]::new);
      return made(type.getDeclaredConstructor(components), values(object, fields).toArray());
    } else if (object instanceof Optional<?> optional) {
      Object content = optional.orElse(null);
      return made(Optional.class.getMethod("ofNullable", Object.class), content);
    } else if (object instanceof Charset charset) {
      return made(Charset.class.getMethod("forName", String.class), charset.name());
    } else if (object instanceof RecordComponent component) {
      return new Substitute.Component(component.getDeclaringRecord(), component.getName());
    } else if (object instanceof ClassLoader
        || fields.stream().anyMatch(field -> isOfJdk(field.getDeclaringClass()))) {
      complete = false;
      return null;
    }
    return new Substitute.Filled(type, values(object, fields));
  }

  private static Substitute made(Executable code, Object... arguments) {
    return new Substitute.Made(Substitute.Code.of(code), Arrays.asList(arguments));
  }

  private List<Object> values(Object owner, List<Field> fields) {
    return Arrays.asList(fields.stream().map(field -> jdk.read(field, owner)).toArray());
  }

  /** Besides its target, the class of a lambda calls only its superclass and the wrappers. */
  private Executable target(Class<?> lambda) throws NoSuchMethodException {
    List<Executable> calls = new ArrayList<>(jdk.calledBy(lambda));
    calls.remove(Object.class.getConstructor());
    if (calls.size() > 1) {
      calls.removeIf(call -> call.getDeclaringClass().getPackageName().equals("java.lang")
          && call.getName().matches("valueOf|[a-z]+Value"));
    }
    if (calls.size() != 1) {
      throw new NoSuchMethodException("its target is one of " + calls);
    }
    return calls.get(0);
  }
}
