/**
 * Tests of the whole product with real processes, sockets and files, through a Redis client or a
 * program that embeds a node. {@link io.synod.integration.harness.Cluster} starts and ends the
 * processes.
 */
package io.synod.integration;
