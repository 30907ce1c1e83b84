/** Passive acceptors in etcd. */
@Internal
package io.synod.storage.etcd;

import io.synod.api.Internal;
