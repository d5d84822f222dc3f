/** Limits the heap that client input can occupy, on the partition's thread. Internal; not a supported API. */
@NullMarked
package io.corduroy.broker.limit;

import org.jspecify.annotations.NullMarked;
