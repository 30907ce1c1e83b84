/**
 * The shards of a key-value server that runs as hosts: which slots each has, that they exist, and
 * which host serves one.
 *
 * <p>May use the API of hosts, {@code security} and the settings. Never a port or a command.
 */
package io.synod.server.shards;
