/** {@code synod backup} and {@code synod restore}. */
package io.synod.server.backup;
