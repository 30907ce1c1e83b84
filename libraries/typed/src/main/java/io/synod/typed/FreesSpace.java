package io.synod.typed;

/**
 * Marks a {@link Command} that a node takes although its disk or heap is almost full: one that
 * deletes data, or ends work that has begun, and adds little or nothing. It may be a part of a
 * transaction. The mark is not stored, so a later release can add it without a new version.
 */
public interface FreesSpace {}
