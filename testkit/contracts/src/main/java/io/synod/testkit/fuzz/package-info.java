/**
 * Tests decoders with changed copies of valid input.
 *
 * <p>May use AssertJ, and nothing of Synod.
 */
@Internal
package io.synod.testkit.fuzz;

import io.synod.api.Internal;
