/**
 * An example of a third-party storage: a journal in SQLite.
 *
 * <p>May use the stable types of the artifact {@code synod}, and the driver of SQLite.
 */
package com.example.sqlite;
