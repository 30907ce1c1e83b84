/**
 * Gives the nodes and hosts of an application the admin port. The builders of {@code runtime} find
 * it on the class path; no application calls it.
 *
 * <p>May use {@code admin} and {@code runtime}. Never the key-value server.
 */
@Internal
package io.synod.admin.embedded;

import io.synod.api.Internal;
