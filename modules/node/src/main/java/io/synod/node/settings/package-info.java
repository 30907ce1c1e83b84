/** Compares the settings of a node with its store, its peers and the log. */
@Internal
package io.synod.node.settings;

import io.synod.api.Internal;
