/**
 * The admin port, HTTP/1.1 with JSON, and the client that the command line uses.
 *
 * <pre>
 * GET /                        the dashboard, a page that shows the cluster
 * GET /events                  its data as server-sent events
 * GET /status, /live, /ready   the state of the node
 * POST /snapshot               takes a snapshot
 * GET /members                 the members, and what a pending change waits for
 * POST /members                changes them ({@link io.synod.server.admin.ChangeRequest});
 *                              answered when the outcome is known
 * POST /members/plan           shows what a change would do
 * GET /limits                  the limits that all replicas apply
 * POST /limits                 changes some of them
 * GET /leader                  the leader
 * POST /leader?to=n2           makes another member the leader
 * </pre>
 *
 * <p>A POST needs the content type {@code application/json}, also without a body. Requests that
 * another web page may have sent are rejected ({@link io.synod.server.http.RequestCheck}).
 *
 * <p>Status codes: 200 done, 400 wrong request, 403 from a foreign host or web page, 409 refused
 * with the reason, 413 body too large, 415 not JSON, 503 nothing was done, 504 the outcome is
 * unknown.
 */
package io.synod.server.admin;
