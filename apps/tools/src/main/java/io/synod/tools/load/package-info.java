/** Load for measurements, and the state machine for it. */
package io.synod.tools.load;
