/** Internal: translates failures into JMS exceptions. */
@NullMarked
package io.corduroy.client.error;

import org.jspecify.annotations.NullMarked;
