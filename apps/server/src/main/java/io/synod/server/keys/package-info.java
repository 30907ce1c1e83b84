/** Creates the certificates of a cluster. */
package io.synod.server.keys;
