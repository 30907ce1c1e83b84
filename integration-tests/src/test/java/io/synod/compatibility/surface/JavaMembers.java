package io.synod.compatibility.surface;

import com.google.common.reflect.TypeToken;
import io.synod.api.Internal;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The members of one type, also the inherited ones, so that a member may move to a supertype. */
final class JavaMembers {
  private static final List<String> OF_OBJECT =
      List.of("equals(Object)", "hashCode()", "toString()");

  private final Class<?> type;
  private final TypeToken<?> token;
  private final Map<String, Member> members = new LinkedHashMap<>();

  JavaMembers(Class<?> type) {
    this.type = type;
    this.token = TypeToken.of(type);
    Stream.of(type.getDeclaredConstructors()).forEach(this::offer);
    // In the order in which one hides or overrides the other.
    token.getTypes().classes().rawTypes().forEach(this::offerMembersOf);
    token.getTypes().interfaces().rawTypes().forEach(this::offerMembersOf);
    members.keySet().removeAll(OF_OBJECT);
  }

  private void offerMembersOf(Class<?> owner) {
    Stream.of(owner.getDeclaredFields()).forEach(this::offer);
    Stream.of(owner.getDeclaredMethods())
        .filter(method -> owner == type || !owner.isInterface() || !isStatic(method))
        .forEach(this::offer);
  }

  private void offer(Member member) {
    if (!member.isSynthetic()) {
      members.putIfAbsent(name(member), member);
    }
  }

  private String name(Member member) {
    if (member instanceof Executable code) {
      Type[] erased = Stream.of(code.getGenericParameterTypes())
          .map(parameter -> token.resolveType(parameter).getRawType()).toArray(Type[]::new);
      return (code instanceof Method ? code.getName() : "new")
          + "(" + TypeNames.of(erased, ", ") + ")";
    }
    return member.getName();
  }

  /** Whether a user can write a subtype. */
  boolean isExtendable() {
    return !Modifier.isFinal(type.getModifiers()) && !type.isSealed() && !type.isEnum()
        && !type.isAnnotation() && (type.isInterface() || Stream.of(type.getDeclaredConstructors())
            .anyMatch(constructor -> isVisible(constructor.getModifiers())));
  }

  static boolean isVisible(int modifiers) {
    return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
  }

  static boolean isInternal(AnnotatedElement element) {
    return element.isAnnotationPresent(Internal.class);
  }

  /** Also the internal ones. */
  List<String> overridableMethods() {
    return members.keySet().stream().filter(name -> members.get(name) instanceof Method method
        && isVisible(method.getModifiers()) && !isStatic(method)
        && !method.getDeclaringClass().getName().startsWith("java.")).toList();
  }

  List<String> abstractMethods() {
    return members.keySet().stream()
        .filter(name -> Modifier.isAbstract(members.get(name).getModifiers())).toList();
  }

  /** Adds all that a user can name, except internal ones and those that the JDK declares. */
  void addTo(Listing listing) {
    members.forEach((name, member) -> {
      if (isVisible(member.getModifiers()) && !isInternal((AnnotatedElement) member)
          && !member.getDeclaringClass().getName().startsWith("java.")) {
        List<String> facts = member instanceof Field field ? of(field) : of((Executable) member);
        if (Modifier.isPublic(member.getModifiers())) {
          facts.add("public");
        }
        listing.add(type.getName() + "#" + name, facts);
      }
    });
  }

  private List<String> of(Field field) {
    List<String> facts = new ArrayList<>(
        List.of(isStatic(field) ? "static" : "instance", "is " + resolved(field.getGenericType())));
    if (!Modifier.isFinal(field.getModifiers())) {
      facts.add("writable");
    } else if (isStatic(field)
        && (field.getType().isPrimitive() || field.getType() == String.class)) {
      facts.add("value " + value(field)); // the compiler copies it into the user's program
    }
    return facts;
  }

  private static Object value(Field constant) {
    try {
      constant.setAccessible(true);
      return constant.get(null);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }

  private List<String> of(Executable code) {
    List<String> facts = new ArrayList<>(TypeNames.parameters(code));
    String parameters = "(" + resolved(code.getGenericParameterTypes()) + ")";
    if (!name(code).endsWith(parameters)) {
      facts.add("takes " + parameters);
    }
    if (code.isVarArgs()) {
      facts.add("varargs");
    }
    for (Type thrown : code.getGenericExceptionTypes()) {
      TypeToken<?> exception = token.resolveType(thrown);
      if (!exception.isSubtypeOf(RuntimeException.class) && !exception.isSubtypeOf(Error.class)) {
        // The compiler also refuses to catch or declare what is not thrown.
        facts.add("throws " + resolved(thrown));
        facts.add(Facts.needs("catch " + resolved(thrown)));
      }
    }
    if (code instanceof Method method) {
      facts.add(isStatic(method) ? "static" : "instance");
      facts.add("returns " + resolved(method.getGenericReturnType()));
      if (isExtendable() && !isStatic(method) && !Modifier.isFinal(method.getModifiers())) {
        facts.add(Modifier.isPublic(method.getModifiers())
            ? "overridable" : "overridable as protected");
      }
      if (method.getDefaultValue() != null) {
        facts.add("default " + Arrays.deepToString(new Object[] {method.getDefaultValue()}));
      }
    }
    return facts;
  }

  private String resolved(Type... types) {
    return TypeNames.of(
        Stream.of(types).map(each -> token.resolveType(each).getType()).toArray(Type[]::new), ", ");
  }

  private static boolean isStatic(Member member) {
    return Modifier.isStatic(member.getModifiers());
  }
}
