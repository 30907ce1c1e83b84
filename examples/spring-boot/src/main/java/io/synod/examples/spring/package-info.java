/**
 * A replicated counter with an HTTP interface, as a Spring Boot application.
 *
 * <p>May use Spring and the stable types only, as any application.
 */
package io.synod.examples.spring;
