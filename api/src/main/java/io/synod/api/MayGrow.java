package io.synod.api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a stable type to which later releases may add kinds or components.
 *
 * <ul>
 *   <li>A sealed interface may get new subtypes, and an enum new constants. Give a {@code switch}
 *       over it a {@code default}. Code that passes such values on must also pass on those that it
 *       does not know.
 *   <li>A record may get new components. Its constructors and accessors stay, so use these and no
 *       record pattern.
 * </ul>
 *
 * <p>Stable types without this mark keep their subtypes, constants and components.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface MayGrow {}
