package io.synod.integration.docs;

import io.synod.api.model.Value;
import java.lang.instrument.Instrumentation;
import java.lang.reflect.RecordComponent;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import net.bytebuddy.agent.ByteBuddyAgent;
import net.bytebuddy.agent.builder.AgentBuilder;
import net.bytebuddy.agent.builder.ResettableClassFileTransformer;
import net.bytebuddy.asm.Advice;
import net.bytebuddy.description.method.MethodDescription;
import net.bytebuddy.description.type.TypeDefinition;
import net.bytebuddy.matcher.ElementMatcher;
import net.bytebuddy.matcher.ElementMatchers;

/**
 * Records which methods of the nodes in this JVM run. Leaves out plugins for storage and transport,
 * and the codec. Changes all classes of Synod in this JVM until it is closed.
 */
public final class MethodRecorder implements AutoCloseable {
  private static final Set<String> SEEN = Collections.synchronizedSet(new LinkedHashSet<>());
  private static final int DEPTH = 6;
  private static volatile Predicate<Object[]> wanted = arguments -> false;

  private final Instrumentation agent = ByteBuddyAgent.install();
  private final ResettableClassFileTransformer changed;

  /** Changes the classes that are loaded now, and those that are loaded later. */
  private MethodRecorder(
      Predicate<String> types, ElementMatcher.Junction<MethodDescription> methods) {
    changed = new AgentBuilder.Default()
        .disableClassFormatChanges()
        .with(AgentBuilder.RedefinitionStrategy.RETRANSFORMATION)
        // One class that cannot be changed leaves all unchanged, and by default without a word.
        .with(AgentBuilder.RedefinitionStrategy.Listener.ErrorEscalating.FAIL_FAST)
        .ignore(ElementMatchers.none())
        // Other tests leave the classes of earlier releases behind, in loaders that are closed.
        .type((type, loader, module, loaded, domain) -> loader == getClass().getClassLoader()
            && isOurs(type.getName()) && types.test(type.getName()))
        .transform((builder, type, loader, module, domain) -> builder.visit(
            Advice.to(Entry.class).on(methods.and(ElementMatchers.isMethod())
                .and(ElementMatchers.not(ElementMatchers.isAbstract()))
                .and(ElementMatchers.not(ElementMatchers.isSynthetic())))))
        .installOn(agent);
  }

  /**
   * Records the methods that get a command: as bytes, or inside a message, a value or a record.
   * Leaves out methods that only answer a question about the command.
   */
  static MethodRecorder ofCommands() {
    return new MethodRecorder(
        type -> true, ElementMatchers.not(ElementMatchers.<MethodDescription>takesNoArguments())
            .and(new ElementMatcher.Junction.AbstractBase<>() {
              @Override
              public boolean matches(MethodDescription method) {
                return !isQuestion(method.getName(), method.getReturnType());
              }
            }));
  }

  /** Records each of these methods, given as {@code Class.method}. */
  static MethodRecorder of(Collection<String> methods) {
    Predicate<String> types =
        type -> methods.stream().anyMatch(method -> method.startsWith(name(type, "")));
    return new MethodRecorder(types, new ElementMatcher.Junction.AbstractBase<>() {
      @Override
      public boolean matches(MethodDescription method) {
        return methods.contains(name(method.getDeclaringType().getTypeName(), method.getName()));
      }
    });
  }

  private static String name(String type, String method) {
    String simple = type.substring(type.lastIndexOf('.') + 1).replaceAll("\\$\\d+", "");
    return simple.replace('$', '.') + "." + method;
  }

  private static boolean isOurs(String name) {
    return name.startsWith("io.synod.api.consensus.") || name.startsWith("io.synod.")
        && !name.matches(
            "io\\.synod\\.(integration|tools|testkit|api|codec|storage|transport|runtime\\.jctools)"
                + "\\..*");
  }

  /**
   * A method that returns a number or a boolean only answers a question about the command, except
   * {@code offer}, which takes the command if there is room, as in {@link java.util.Queue}.
   */
  private static boolean isQuestion(String method, TypeDefinition result) {
    return result.isPrimitive() && !result.represents(void.class) && !method.equals("offer");
  }

  /** Records who gets {@code command} from now on. */
  void record(byte[] command) {
    SEEN.clear();
    wanted = arguments -> holds(command, Arrays.asList(arguments), DEPTH);
  }

  /** Records all calls from now on. */
  void record() {
    SEEN.clear();
    wanted = arguments -> true;
  }

  /** Ends the recording; returns the methods as {@code Class.method}, in the order of the calls. */
  List<String> recorded() {
    wanted = arguments -> false;
    return List.copyOf(SEEN);
  }

  @Override
  public void close() {
    wanted = arguments -> false;
    changed.reset(agent, AgentBuilder.RedefinitionStrategy.RETRANSFORMATION);
  }

  /** Called by the changed classes. */
  public static void entered(String type, String method, Object[] arguments) {
    if (wanted.test(arguments)) {
      SEEN.add(name(type, method));
    }
  }

  private static boolean holds(byte[] command, Object in, int depth) {
    if (in == null || depth == 0) {
      return false;
    } else if (in instanceof byte[] bytes) {
      return contains(bytes, command);
    } else if (in instanceof Value value) {
      return contains(value.bytes(), command);
    } else if (in instanceof ByteBuffer buffer) {
      byte[] bytes = new byte[buffer.remaining()];
      buffer.duplicate().get(bytes);
      return contains(bytes, command);
    } else if (in instanceof List<?> list) {
      return list.stream().anyMatch(each -> holds(command, each, depth - 1));
    }
    return in instanceof Record record && holdsInRecord(command, record, depth - 1);
  }

  private static boolean holdsInRecord(byte[] command, Record record, int depth) {
    for (RecordComponent component : record.getClass().getRecordComponents()) {
      try {
        component.getAccessor().setAccessible(true);
        if (holds(command, component.getAccessor().invoke(record), depth)) {
          return true;
        }
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException(e);
      }
    }
    return false;
  }

  private static boolean contains(byte[] in, byte[] command) {
    for (int i = 0; i + command.length <= in.length; i++) {
      if (Arrays.equals(in, i, i + command.length, command, 0, command.length)) {
        return true;
      }
    }
    return false;
  }

  /** Copied into the beginning of each method. */
  static final class Entry {
    private Entry() {}

    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void enter(
        @Advice.Origin("#t") String type, @Advice.Origin("#m") String method,
        @Advice.AllArguments Object[] arguments) {
      MethodRecorder.entered(type, method, arguments);
    }
  }
}
