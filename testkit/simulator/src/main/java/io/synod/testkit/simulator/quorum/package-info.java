/** The quorum systems that a seed draws. */
@Internal
package io.synod.testkit.simulator.quorum;

import io.synod.api.Internal;
