/**
 * Decorators that forward all calls. A test or a simulation overrides the method that it wants to
 * observe or change.
 */
@Internal
package io.synod.testkit.decorator;

import io.synod.api.Internal;
