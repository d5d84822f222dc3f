/** Internal: tracks clients across disconnects and epochs. Runs on the partition's thread. */
@NullMarked
package io.corduroy.broker.connection;

import org.jspecify.annotations.NullMarked;
