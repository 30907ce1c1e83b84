/** Makes links usable that may lose messages: repeats a request until it is answered. */
@Internal
package io.synod.retransmission;

import io.synod.api.Internal;
