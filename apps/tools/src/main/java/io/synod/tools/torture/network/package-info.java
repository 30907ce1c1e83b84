/** The network between the servers, which can be cut and slowed down. */
package io.synod.tools.torture.network;
