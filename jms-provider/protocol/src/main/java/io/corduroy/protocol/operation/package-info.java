/** What the nodes of a cluster tell each other about an administrative operation that spans partitions. Internal. */
@NullMarked
package io.corduroy.protocol.operation;

import org.jspecify.annotations.NullMarked;
