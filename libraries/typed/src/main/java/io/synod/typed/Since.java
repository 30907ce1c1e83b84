package io.synod.typed;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The version of the application that added a record, a field of a record or an enum constant. What
 * has no annotation belongs to version 1. New fields and constants come last. In older commands and
 * snapshots a new field is 0, false or empty. A node refuses to run if something new lacks this
 * annotation; see {@link Layout}.
 *
 * <p>All replicas reject commands that contain something newer than the active version, also the
 * replicas that could apply them. They leave newer fields out of results, answers and events, and
 * emit no newer events. A version becomes active when all replicas run it. From then on,
 * clients of earlier versions leave its fields out of what they read.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.RECORD_COMPONENT, ElementType.FIELD})
public @interface Since {
  /** The version, 2 or higher. */
  int value();
}
