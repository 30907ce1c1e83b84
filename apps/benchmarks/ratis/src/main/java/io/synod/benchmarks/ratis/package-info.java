/**
 * Apache Ratis for {@code synod bench --peers} and {@code synod bench --move --peers ratis}.
 *
 * <p>May use Ratis, the API, and {@code bench} and the clusters of the tools. The tools find this
 * package only as a service.
 */
package io.synod.benchmarks.ratis;
