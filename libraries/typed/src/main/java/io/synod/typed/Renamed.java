package io.synod.typed;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Says that a field of a record or an enum constant has another name now, and still the same
 * meaning. Without this, a node refuses the new name, because it may stand for other data. The
 * {@link Layout} keeps the first name, so the annotation stays.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.FIELD})
public @interface Renamed {
  /** The first name. */
  String from();
}
