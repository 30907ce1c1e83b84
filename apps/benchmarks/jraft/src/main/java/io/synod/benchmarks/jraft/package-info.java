/** SOFAJRaft for {@code synod bench --peers}. */
package io.synod.benchmarks.jraft;
