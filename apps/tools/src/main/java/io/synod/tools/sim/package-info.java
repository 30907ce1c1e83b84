/**
 * The command {@code sim}: runs the simulator with many seeds on all cores, and writes traces of
 * single runs.
 */
package io.synod.tools.sim;
