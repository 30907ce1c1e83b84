package io.synod.compatibility.surface;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.Frame;
import org.objectweb.asm.tree.analysis.SourceInterpreter;
import org.objectweb.asm.tree.analysis.SourceValue;

/** The methods of some classes: which of them call each other, and the keys that they put. */
final class ByteCode {
  private final Map<String, ClassNode> classes = new HashMap<>();
  private final Map<String, List<ClassNode>> subtypes = new HashMap<>();

  /** One method. */
  record Body(String owner, MethodNode method) {
    String name() {
      return method.name;
    }

    boolean callsMethodOf(Class<?> type) {
      return calls().anyMatch(call -> call.owner.equals(Type.getInternalName(type)));
    }

    /** A lambda may fill a map of the method around it. */
    boolean buildsMapsOrLists() {
      return name().startsWith("lambda$") || Type.getReturnType(method.desc).getClassName()
          .matches("java\\.util\\.\\w*(Map|List)|.*\\.JsonLine")
          || String.valueOf(method.signature).matches(".*\\).*CompletionStage<Ljava/util/Map<.*");
    }

    /** Also the lambdas and the references to methods. */
    private Stream<MethodInsnNode> calls() {
      return Stream.of(method.instructions.toArray()).flatMap(instruction -> {
        if (instruction instanceof InvokeDynamicInsnNode lambda) {
          return Stream.of(lambda.bsmArgs).filter(Handle.class::isInstance).map(Handle.class::cast)
              .map(to -> new MethodInsnNode(0, to.getOwner(), to.getName(), to.getDesc()));
        }
        return instruction instanceof MethodInsnNode call ? Stream.of(call) : Stream.empty();
      });
    }

    /** The constant keys in {@code put(key, value)} and {@code Map.of(key, value, ...)}. */
    List<String> keys() {
      List<String> keys = new ArrayList<>();
      Frame<SourceValue>[] frames = frames();
      for (int i = 0; i < frames.length; i++) {
        if (frames[i] != null && method.instructions.get(i) instanceof MethodInsnNode call
            && (call.name.equals("put") || (call.owner + call.name).equals("java/util/Mapof"))) {
          int end = frames[i].getStackSize();
          for (int at = end - Type.getArgumentCount(call.desc); at < end; at += 2) {
            for (AbstractInsnNode source : frames[i].getStack(at).insns) {
              if (source instanceof LdcInsnNode constant && constant.cst instanceof String key) {
                keys.add(key);
              }
            }
          }
        }
      }
      return keys;
    }

    private Frame<SourceValue>[] frames() {
      try {
        return new Analyzer<>(new SourceInterpreter()).analyze(owner, method);
      } catch (AnalyzerException e) {
        throw new IllegalStateException("cannot analyze " + owner + "." + name(), e);
      }
    }
  }

  ByteCode(List<String> classNames) throws IOException {
    for (String name : classNames) {
      read(name.replace('.', '/'));
    }
  }

  private void read(String name) throws IOException {
    ClassNode type = new ClassNode();
    new ClassReader(name).accept(type, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
    classes.put(name, type);
    Stream.concat(Stream.of(type.superName), type.interfaces.stream()).forEach(above ->
        subtypes.computeIfAbsent(above, absent -> new ArrayList<>()).add(type));
    for (String nested : type.nestMembers == null ? List.<String>of() : type.nestMembers) {
      read(nested);
    }
  }

  /** With those of its superclasses. */
  List<Body> methodsOf(Class<?> type) {
    return above(Type.getInternalName(type)).flatMap(ByteCode::bodies).toList();
  }

  /** Every method that a call in this one may reach. */
  List<Body> calledBy(Body caller) {
    return caller.calls().filter(call -> classes.containsKey(call.owner)).flatMap(call ->
        Stream.concat(above(call.owner), below(call.owner)).flatMap(ByteCode::bodies)
            .filter(body -> body.name().equals(call.name) && body.method.desc.equals(call.desc)))
        .toList();
  }

  private Stream<ClassNode> above(String name) {
    return Stream.iterate(classes.get(name), type -> type != null,
        type -> classes.get(type.superName));
  }

  private Stream<ClassNode> below(String name) {
    return subtypes.getOrDefault(name, List.of()).stream()
        .flatMap(type -> Stream.concat(Stream.of(type), below(type.name)));
  }

  private static Stream<Body> bodies(ClassNode type) {
    return type.methods.stream().map(method -> new Body(type.name, method));
  }
}
