/** Passive acceptors in ConfigMaps of Kubernetes. */
@Internal
package io.synod.storage.kubernetes;

import io.synod.api.Internal;
