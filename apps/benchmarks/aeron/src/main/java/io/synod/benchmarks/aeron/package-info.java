/** Aeron Cluster for {@code synod bench --peers}. */
package io.synod.benchmarks.aeron;
