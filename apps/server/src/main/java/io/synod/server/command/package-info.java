/**
 * {@code synod server}, and what the other commands need to know about the key-value server.
 * {@code RunningServer} joins a node or a host and its ports.
 *
 * <p>May use the libraries, the operator's commands, and the other packages of the server.
 */
package io.synod.server.command;
