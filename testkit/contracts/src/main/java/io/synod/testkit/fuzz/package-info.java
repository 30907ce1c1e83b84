/** Tests decoders with changed copies of valid input. */
@Internal
package io.synod.testkit.fuzz;

import io.synod.api.Internal;
