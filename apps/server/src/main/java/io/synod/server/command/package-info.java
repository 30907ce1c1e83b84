/** The commands for nodes and their files, one class each. */
package io.synod.server.command;
