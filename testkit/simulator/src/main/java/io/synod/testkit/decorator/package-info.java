/**
 * Decorators that forward all calls. A test or a simulation overrides the method that it wants to
 * observe or change.
 *
 * <p>May use the API and the algorithms. Never the simulator, which uses some of them.
 */
@Internal
package io.synod.testkit.decorator;

import io.synod.api.Internal;
