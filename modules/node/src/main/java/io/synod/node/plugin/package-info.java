/** The messages and records of plugins. */
@Internal
package io.synod.node.plugin;

import io.synod.api.Internal;
