package io.synod.rules.bad.unmarked;

/** A public type in a package without a mark. */
public final class Forgotten {}
