/** A store in heap memory, for tests and for nodes that recover only from their peers. */
@Internal
package io.synod.storage.memory;

import io.synod.api.Internal;
