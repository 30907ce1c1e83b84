/**
 * Storage of a node: a journal of records, a store of snapshots, and the records themselves.
 *
 * <p>May use {@code model}, and what records carry from {@code abd} and {@code effect}. Never a
 * layer.
 */
package io.synod.api.storage;
