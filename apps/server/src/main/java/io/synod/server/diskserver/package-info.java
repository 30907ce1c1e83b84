/** The command that serves passive acceptors to processes that share no file system. */
package io.synod.server.diskserver;
