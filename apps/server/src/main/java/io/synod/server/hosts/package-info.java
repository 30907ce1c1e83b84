/**
 * {@code synod hosts} and {@code synod groups}: show and change hosts and groups while they serve,
 * over the admin port of one host.
 *
 * <p>May use {@code admin.client}, the requests of {@code admin}, and {@code cli}.
 */
package io.synod.server.hosts;
