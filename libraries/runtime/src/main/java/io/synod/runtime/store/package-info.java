/**
 * Opens, checks and converts the store of a node. Uses only the interfaces of storage plugins, and
 * so works with all of them.
 */
@Internal
package io.synod.runtime.store;

import io.synod.api.Internal;
