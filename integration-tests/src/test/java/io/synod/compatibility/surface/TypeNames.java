package io.synod.compatibility.surface;

import java.lang.reflect.GenericArrayType;
import java.lang.reflect.GenericDeclaration;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Generic types as text. Type variables have numbers, because their names may change. */
final class TypeNames {
  private TypeNames() {}

  static String of(Type type) {
    if (type instanceof ParameterizedType generic) {
      return of(generic.getRawType()) + "<" + of(generic.getActualTypeArguments(), ", ") + ">";
    } else if (type instanceof GenericArrayType array) {
      return of(array.getGenericComponentType()) + "[]";
    } else if (type instanceof WildcardType wildcard) {
      return wildcard.getLowerBounds().length > 0
          ? "? super " + of(wildcard.getLowerBounds(), " & ")
          : "?" + bounds(wildcard.getUpperBounds());
    } else if (type instanceof TypeVariable<?> variable) {
      GenericDeclaration owner = variable.getGenericDeclaration();
      return (owner instanceof Class ? "T" : "M") + Stream.of(owner.getTypeParameters())
          .map(TypeVariable::getName).toList().indexOf(variable.getName());
    }
    return type.getTypeName().replaceFirst("^java\\.lang\\.(?=[A-Z])", "");
  }

  static String of(Type[] types, String separator) {
    return Stream.of(types).map(TypeNames::of).collect(Collectors.joining(separator));
  }

  /** The type parameters with their bounds, as one fact or none. */
  static List<String> parameters(GenericDeclaration of) {
    return of.getTypeParameters().length == 0 ? List.of() : List.of(
        Stream.of(of.getTypeParameters()).map(each -> of(each) + bounds(each.getBounds()))
            .collect(Collectors.joining(", ", "<", ">")));
  }

  private static String bounds(Type[] upper) {
    return upper.length == 1 && upper[0] == Object.class ? "" : " extends " + of(upper, " & ");
  }
}
