/**
 * Servers for tests and demonstrations: a bucket, etcd, PostgreSQL, and one that stalls.
 *
 * <p>May use the programs and libraries of these servers. Never a storage plugin, whose tests use
 * this package.
 */
package io.synod.testkit.servers;
