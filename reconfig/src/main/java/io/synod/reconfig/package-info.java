/** The eras that a node knows; shared by both sources of configurations. */
@Internal
package io.synod.reconfig;

import io.synod.api.Internal;
