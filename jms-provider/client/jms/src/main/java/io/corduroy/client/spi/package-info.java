/** Internal: the interface between the connection factories and the implementation. */
@NullMarked
package io.corduroy.client.spi;

import org.jspecify.annotations.NullMarked;
