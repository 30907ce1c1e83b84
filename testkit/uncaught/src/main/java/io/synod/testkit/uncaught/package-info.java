/**
 * The JUnit extension that all tests of the project run with.
 *
 * <p>May use JUnit and Awaitility, but nothing of Synod.
 */
package io.synod.testkit.uncaught;
