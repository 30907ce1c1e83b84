/**
 * The way from a configuration to a goal for the members, as pure functions. {@code automatic}
 * collects the facts, and has the steps made.
 *
 * <p>May use {@code rules}.
 */
@Internal
package io.synod.reconfig.goal;

import io.synod.api.Internal;
