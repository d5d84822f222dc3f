/** Spring Boot auto-configuration: a connection factory from the {@code corduroy.*} properties. */
@NullMarked
package io.corduroy.spring;

import org.jspecify.annotations.NullMarked;
