/** JNDI support without a server: a read-only context of administered objects, defined by properties. */
@NullMarked
package io.corduroy.client.jndi;

import org.jspecify.annotations.NullMarked;
