package io.synod.api;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the types of a package as internal, or one member of a stable type. They are public only
 * because other parts of Synod need them. Any release may change or remove them. The published
 * Javadoc leaves them out, except for a component of a record, which it calls internal.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({
    ElementType.PACKAGE, ElementType.TYPE, ElementType.CONSTRUCTOR, ElementType.METHOD,
    ElementType.FIELD
})
public @interface Internal {
  /** The types of the package that are stable, each with its nested types. */
  Class<?>[] except() default {};

  /** More stable types, by simple name: a package cannot suppress the warning for their classes. */
  String[] exceptDeprecated() default {};
}
