/**
 * The quorum systems that a seed draws.
 *
 * <p>May use the API and {@code world} only.
 */
@Internal
package io.synod.testkit.simulator.quorum;

import io.synod.api.Internal;
