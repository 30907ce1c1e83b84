/** Apache Ratis for {@code synod bench --peers} and {@code synod bench --move --peers ratis}. */
package io.synod.benchmarks.ratis;
