/** What a node reports about itself: its status, and why the service makes no progress. */
@Internal
package io.synod.node.status;

import io.synod.api.Internal;
