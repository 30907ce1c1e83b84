package io.synod.rules.bad.boundary;

/** Deprecated for users, but not stable. */
@Deprecated
public final class OldName {}
