/**
 * How much of the heap is free, and claims to it for work that can be left out.
 *
 * <p>May use nothing else. It is in the API because nodes and typed states both need it.
 */
@Internal
package io.synod.api.heap;

import io.synod.api.Internal;
