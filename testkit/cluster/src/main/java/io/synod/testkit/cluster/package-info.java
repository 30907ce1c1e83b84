/**
 * What all clusters of real nodes share, in {@code synod-junit}, the tools and the tests: ids,
 * ports, directories and keys, nodes and hosts in this process, a TCP proxy with faults, and
 * waiting in real time.
 *
 * <p>May use the API only: both {@code synod-junit} and the command line include it, and neither
 * may receive the libraries of the other.
 */
@Internal
package io.synod.testkit.cluster;

import io.synod.api.Internal;
