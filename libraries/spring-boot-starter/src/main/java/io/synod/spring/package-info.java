/** Runs a node in a Spring Boot application that has a state machine as a bean. */
@Internal
package io.synod.spring;

import io.synod.api.Internal;
