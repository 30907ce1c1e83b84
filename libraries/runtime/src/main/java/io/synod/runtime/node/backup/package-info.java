/** The format of backups, and the first store of a cluster that begins with existing data. */
@Internal
package io.synod.runtime.node.backup;

import io.synod.api.Internal;
