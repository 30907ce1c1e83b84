/**
 * The phases in which an operator follows the manual or makes a mistake, and the second cluster
 * that some of them need. {@link io.synod.testkit.simulator.run.operator.Site} lists them.
 *
 * <p>May use all other packages of the simulator, except that of the hosts.
 */
@Internal
package io.synod.testkit.simulator.run.operator;

import io.synod.api.Internal;

