/** Limits on the heap that client input can occupy in a partition. Internal; not a supported API. */
@NullMarked
package io.corduroy.broker.limit;

import org.jspecify.annotations.NullMarked;
