/**
 * The command {@code sim}: runs the simulator with many seeds on all cores, and writes traces of
 * single runs.
 *
 * <p>May use the simulator and the rest of the testkit, and the server to read options and
 * configurations. It starts no real node.
 */
package io.synod.tools.sim;
