/** Checks recorded histories of clients. */
package io.synod.tools.history;
