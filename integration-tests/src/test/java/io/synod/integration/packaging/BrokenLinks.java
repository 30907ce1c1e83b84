package io.synod.integration.packaging;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Handle;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** Finds calls and uses of fields that would end in a {@link LinkageError} on a class path. */
final class BrokenLinks {
  private final ClassLoader files;
  private final Map<String, Optional<ClassNode>> classes = new HashMap<>();

  private record Use(String owner, String member) {}

  private BrokenLinks(ClassLoader files) {
    this.files = files;
  }

  /** What the classes with these names, such as {@code io/synod/A}, use and do not find. */
  static Set<String> of(List<Path> classPath, Predicate<String> users) throws IOException {
    List<URL> urls = new ArrayList<>();
    List<String> names = new ArrayList<>();
    for (Path jar : classPath) {
      urls.add(jar.toUri().toURL());
      try (JarFile file = new JarFile(jar.toFile())) {
        file.stream().map(Object::toString).filter(name -> name.endsWith(".class"))
            .map(name -> name.replace(".class", "")).filter(users).forEach(names::add);
      }
    }
    try (URLClassLoader files =
        new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
      BrokenLinks links = new BrokenLinks(files);
      Set<String> broken = new TreeSet<>();
      for (String name : names) {
        links.find(name).orElseThrow().methods.stream()
            .flatMap(method -> Stream.of(method.instructions.toArray())).flatMap(BrokenLinks::uses)
            .filter(use -> !use.owner().startsWith("java/") && !use.owner().startsWith("[")
                && !links.has(use.owner(), use.member()))
            .forEach(use -> broken.add(use.owner() + "." + use.member() + " in " + name));
      }
      return broken;
    }
  }

  private static Stream<Use> uses(AbstractInsnNode instruction) {
    if (instruction instanceof MethodInsnNode call) {
      return Stream.of(new Use(call.owner, call.name + call.desc));
    } else if (instruction instanceof FieldInsnNode field) {
      return Stream.of(new Use(field.owner, field.name + field.desc));
    } else if (instruction instanceof InvokeDynamicInsnNode lambda) {
      return Stream.of(lambda.bsmArgs).filter(Handle.class::isInstance).map(Handle.class::cast)
          .map(handle -> new Use(handle.getOwner(), handle.getName() + handle.getDesc()));
    }
    return Stream.empty();
  }

  private boolean has(String owner, String member) {
    return find(owner).filter(type ->
        type.methods.stream().anyMatch(method -> member.equals(method.name + method.desc))
            || type.fields.stream().anyMatch(field -> member.equals(field.name + field.desc))
            || !member.startsWith("<init>")
                && Stream.concat(Stream.ofNullable(type.superName), type.interfaces.stream())
                    .anyMatch(parent -> has(parent, member))).isPresent();
  }

  private Optional<ClassNode> find(String name) {
    return classes.computeIfAbsent(name, missing -> {
      try (InputStream code = files.getResourceAsStream(name + ".class")) {
        if (code == null) {
          return Optional.empty();
        }
        ClassNode type = new ClassNode();
        new ClassReader(code).accept(type, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
        return Optional.of(type);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    });
  }
}
