package io.synod.api;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the types of a package as internal. They are public only because other parts of Synod need
 * them. Any release may change or remove them, and the published Javadoc leaves them out.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.PACKAGE)
public @interface Internal {
  /** The types of the package that are stable, each with its nested types. */
  Class<?>[] except() default {};

  /** More stable types, by simple name: a package cannot suppress the warning for their classes. */
  String[] exceptDeprecated() default {};
}
