/**
 * TLS for all ports: who a certificate names ({@link io.synod.security.Identity}), and the
 * certificates of one process ({@link io.synod.security.Keys}).
 */
@Internal
package io.synod.security;

import io.synod.api.Internal;
