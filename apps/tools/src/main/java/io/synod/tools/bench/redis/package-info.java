/**
 * {@code synod bench --via redis}: measures the Redis port with the tools of Redis.
 *
 * <p>May use {@code cluster} and {@code report}, and the plan of {@code bench}. Never its other
 * measurements.
 */
package io.synod.tools.bench.redis;
