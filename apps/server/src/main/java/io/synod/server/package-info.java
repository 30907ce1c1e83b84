/**
 * The {@code synod} command line, and the server that runs a node. The module {@code tools} adds
 * commands for developers.
 */
package io.synod.server;
