/** Decides whether a store may vote: finds an empty store, an old copy, and a log that differs. */
@Internal
package io.synod.node.store;

import io.synod.api.Internal;
