package io.synod.typed.generated;

/** What generated values may have, besides that which format 1 of snapshots keeps. */
enum Trait {
  /** Collections of every class, wrappers, shared parts, and halves of surrogate pairs. */
  ANY_CLASS,
  /** Null, comparators, and collections or dates in generic fields, which need level 5. */
  ORDINARY_VALUES,
  /** The records, fields and constants of version 2 of the application. */
  VERSION_2,
  /** Results of {@code Set.of} and {@code Map.of}, whose order each JVM draws. */
  RANDOM_ORDERS,
  /** Hash tables of enum constants, whose hashes each JVM draws. */
  IDENTITY_HASHES
}
