/**
 * Small building blocks for the state of an application, which are also examples. The state is a
 * record that contains the blocks; each block has an interface {@code In} for such records:
 *
 * <pre>{@code
 * record Shop(Counters counters, Locks locks) implements Counters.In, Locks.In {}
 *
 * Types<Shop> types = Types.of(1, Shop.class)
 *     .addAll(100, Counters.TYPES).addAll(200, Locks.TYPES);
 * }</pre>
 *
 * <p>May use {@code typed} and the API.
 */
@Internal(except = {
    Counters.class, LeaderTask.class, Locks.class, ReplicatedMap.class, WorkQueue.class
})
package io.synod.typed.blocks;

import io.synod.api.Internal;
