/** Tells the listeners of the embedding program what has changed. */
@Internal
package io.synod.runtime.node.listener;

import io.synod.api.Internal;
