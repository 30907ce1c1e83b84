/** Sessions, which make each command take effect exactly once. */
@Internal
package io.synod.replication.session;

import io.synod.api.Internal;
