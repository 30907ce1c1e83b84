/**
 * The basic value types of Paxos: ballots, instances, eras, configurations, values, votes and the
 * 1c. All are immutable, and refuse invalid values.
 *
 * <p>May use the JDK, and no other package below {@code api}.
 */
package io.synod.api.model;
