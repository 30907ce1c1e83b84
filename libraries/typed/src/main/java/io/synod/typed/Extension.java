package io.synod.typed;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * A field that Synod has added to a record of its own, or a record that it has added to a building
 * block. It is not part of the {@link Layout}, so the stored layouts of applications still fit.
 * Such a field comes last, and is not written while it is empty. Below the level of
 * {@code Feature.TRANSACTION_EXTENSIONS} it must stay empty in the state, and a command with an
 * extension is malformed, as at earlier releases.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.RECORD_COMPONENT})
public @interface Extension {}
