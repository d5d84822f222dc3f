/** Internal: placement, quotas and deletion of destinations, and moves between them. */
@NullMarked
package io.corduroy.broker.destination;

import org.jspecify.annotations.NullMarked;
