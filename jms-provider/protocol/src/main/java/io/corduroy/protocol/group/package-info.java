/** Requests to the coordinators of consumer groups, which follow Kafka's two protocols. Internal; not a supported API. */
@NullMarked
package io.corduroy.protocol.group;

import org.jspecify.annotations.NullMarked;
