/** The requests of the embedding program, from the call to the completion of its future. */
@Internal
package io.synod.runtime.node.request;

import io.synod.api.Internal;
