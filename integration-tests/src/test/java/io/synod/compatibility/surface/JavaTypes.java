package io.synod.compatibility.surface;

import com.google.common.reflect.TypeToken;
import io.synod.api.MayGrow;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** What the source and the class files of a program may rely on when they use a type. */
public final class JavaTypes {
  private JavaTypes() {}

  /** Lists these types with their members and nested types. */
  public static Listing of(List<Class<?>> types) {
    Listing listing = new Listing();
    types.forEach(type -> add(type, listing));
    return listing;
  }

  private static void add(Class<?> type, Listing listing) {
    if (!JavaMembers.isVisible(type.getModifiers()) || JavaMembers.isInternal(type)) {
      return;
    }
    JavaMembers members = new JavaMembers(type);
    for (List<String> facts : List.of(
        declaration(type), TypeNames.parameters(type), supertypes(type), subtyping(type, members),
        parts(type), type.isAnnotation() ? annotation(type) : List.<String>of())) {
      listing.add(type.getName(), facts);
    }
    members.addTo(listing);
    Stream.of(type.getDeclaredClasses()).forEach(nested -> add(nested, listing));
  }

  private static List<String> declaration(Class<?> type) {
    List<String> facts = new ArrayList<>();
    facts.add(type.isAnnotation() ? "annotation" : type.isInterface() ? "interface"
        : type.isEnum() ? "enum" : type.isRecord() ? "record" : "class");
    if (Modifier.isPublic(type.getModifiers())) {
      facts.add("public");
    }
    if (type.isMemberClass()) {
      facts.add(Modifier.isStatic(type.getModifiers()) ? "static" : "inner");
    }
    if (!Modifier.isAbstract(type.getModifiers()) && type.getConstructors().length > 0) {
      facts.add("instantiable");
    }
    return facts;
  }

  /** Without those that every class, record or enum has; they differ between JDKs. */
  private static List<String> supertypes(Class<?> type) {
    Class<?> implied = type.isEnum() ? Enum.class : type.isRecord() ? Record.class : Object.class;
    return TypeToken.of(type).getTypes().stream()
        .filter(each -> each.getRawType() != type && !each.getRawType().isAssignableFrom(implied)
            && JavaMembers.isVisible(each.getRawType().getModifiers()))
        .map(each -> "extends " + TypeNames.of(each.getType())).toList();
  }

  private static List<String> subtyping(Class<?> type, JavaMembers members) {
    List<String> facts = new ArrayList<>();
    if (members.isExtendable()) {
      facts.add("extendable");
      List<String> missing = members.abstractMethods();
      missing.forEach(method -> facts.add(Facts.needs("an implementation of " + method)));
      if (type.isInterface() && missing.size() == 1) {
        facts.add("lambda for " + missing.get(0));
      }
    }
    return facts;
  }

  /** What a {@code switch} or a record pattern must name, unless the type may grow. */
  private static List<String> parts(Class<?> type) {
    List<String> facts = new ArrayList<>();
    List<String> parts;
    if (type.isRecord() || type.isEnum()) {
      parts = type.isRecord()
          ? Stream.of(type.getRecordComponents()).map(RecordComponent::getName).toList()
          : Stream.of(type.getEnumConstants()).map(each -> ((Enum<?>) each).name()).toList();
      // The field of a component has its annotations.
      List<String> stable = new ArrayList<>(parts);
      Stream.of(type.getDeclaredFields()).filter(JavaMembers::isInternal)
          .forEach(field -> stable.remove(field.getName()));
      if (stable.size() > 1) {
        facts.add(Facts.order(stable));
      }
    } else if (type.isSealed()) {
      parts = Stream.of(type.getPermittedSubclasses()).map(Class::getSimpleName).toList();
    } else {
      return facts;
    }
    if (!type.isAnnotationPresent(MayGrow.class)) {
      facts.add("does not grow");
      parts.forEach(part -> facts.add(Facts.needs((type.isRecord() ? "part " : "case ") + part)));
    }
    return facts;
  }

  private static List<String> annotation(Class<?> type) {
    List<String> facts = new ArrayList<>();
    Retention retention = type.getAnnotation(Retention.class);
    facts.add("retention " + (retention == null ? RetentionPolicy.CLASS : retention.value()));
    Target target = type.getAnnotation(Target.class);
    Stream.ofNullable(target).flatMap(places -> Stream.of(places.value())).map(ElementType::name)
        .forEach(place -> facts.add("allowed at " + place));
    if (target == null) {
      facts.add("allowed at all declarations");
    }
    Stream.of(type.getDeclaredMethods()).filter(element -> element.getDefaultValue() == null)
        .forEach(element -> facts.add(Facts.needs("element " + element.getName())));
    return facts;
  }
}
