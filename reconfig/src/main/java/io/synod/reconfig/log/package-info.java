/** The option {@code log}: the replicated log itself decides the configurations. */
@Internal
package io.synod.reconfig.log;

import io.synod.api.Internal;
