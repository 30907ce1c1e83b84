/**
 * What the admin port answers: status, probes, metrics, the dashboard, and changes of members,
 * limits, hosts and groups. {@link io.synod.server.admin.AdminRoute} lists the requests, and
 * docs/http.md describes them.
 *
 * <p>May use {@code io.synod.server.http}, which has the port and its checks, and the node or
 * the host.
 */
package io.synod.server.admin;
