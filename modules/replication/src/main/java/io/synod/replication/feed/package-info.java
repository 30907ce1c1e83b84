/**
 * Gives the applied commands and their events to those who follow the log.
 *
 * <p>May use the API, {@code log} and {@code limits}. Never {@code apply} or the sessions.
 */
@Internal
package io.synod.replication.feed;

import io.synod.api.Internal;
