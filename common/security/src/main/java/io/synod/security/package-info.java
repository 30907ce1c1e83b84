/**
 * TLS for all ports: who a certificate names ({@link io.synod.security.Identity}), and the
 * certificates of one process ({@link io.synod.security.Keys}). It also has the users with
 * passwords, and {@code SafeLog}, through which all code logs.
 *
 * <p>May use the API and SLF4J only, so that nodes, clients and plugins can share it.
 */
@Internal
package io.synod.security;

import io.synod.api.Internal;
