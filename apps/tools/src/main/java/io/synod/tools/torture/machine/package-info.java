/** The server process that runs a user's state machine. */
package io.synod.tools.torture.machine;
