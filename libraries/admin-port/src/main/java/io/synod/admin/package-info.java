/**
 * What the admin port answers: status, probes, metrics, the dashboard, and changes of members,
 * limits, hosts and groups. {@link io.synod.admin.AdminRoute} lists the requests, and
 * docs/http.md describes them.
 *
 * <p>May use {@code io.synod.admin.http}, which has the port and its checks, and the node or
 * the host.
 */
@Internal
package io.synod.admin;

import io.synod.api.Internal;
