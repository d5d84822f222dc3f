/** The client API: connection factories, destinations and administration. Subpackages other than {@code jndi} are internal. */
@NullMarked
package io.corduroy.client;

import org.jspecify.annotations.NullMarked;
