/** Internal: the interfaces through which the connection factories and the resource adapter use the implementation. */
@NullMarked
package io.corduroy.client.spi;

import org.jspecify.annotations.NullMarked;
