/** Internal: tracks clients across disconnects and epochs. */
@NullMarked
package io.corduroy.broker.connection;

import org.jspecify.annotations.NullMarked;
