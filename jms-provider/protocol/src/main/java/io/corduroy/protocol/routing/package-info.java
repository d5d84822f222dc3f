/** Name patterns, and the names of wildcard topics and virtual-topic queues, which client and broker read alike. Internal. */
@NullMarked
package io.corduroy.protocol.routing;

import org.jspecify.annotations.NullMarked;
