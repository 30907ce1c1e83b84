/** The client with which the command line asks an admin port. */
package io.synod.server.admin.client;
