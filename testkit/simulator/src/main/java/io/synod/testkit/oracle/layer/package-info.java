/**
 * The properties of register, consensus, election, broadcast and atomic registers, one per file.
 */
@Internal
package io.synod.testkit.oracle.layer;

import io.synod.api.Internal;
