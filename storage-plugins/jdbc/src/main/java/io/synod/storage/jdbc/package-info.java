/**
 * Passive acceptors in SQL databases: Lampson's acceptor over compare-and-swap (handout 18). A
 * step is one transaction of conditional updates. The tables are in docs/formats.md; why they are
 * safe with any number of proposers, in {@code JdbcStore}.
 *
 * <p>May use the API and JDBC only, and no class of a driver.
 */
@Internal
package io.synod.storage.jdbc;

import io.synod.api.Internal;
