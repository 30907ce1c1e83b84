/** Requests to change the members, the variant or the leader, and their plans. */
@Internal
package io.synod.runtime.node.members;

import io.synod.api.Internal;
