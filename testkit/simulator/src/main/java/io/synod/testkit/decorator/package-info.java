/**
 * Decorators that forward all calls. A test or a simulation overrides the method that it wants to
 * observe or change.
 *
 * <p>May use the API, and the interfaces of the simulator with the types that they name.
 */
@Internal
package io.synod.testkit.decorator;

import io.synod.api.Internal;
