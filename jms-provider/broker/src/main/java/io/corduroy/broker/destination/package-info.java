/** Internal: placement, quotas and deletion of destinations, and moves between them. Runs on the partition's thread. */
@NullMarked
package io.corduroy.broker.destination;

import org.jspecify.annotations.NullMarked;
