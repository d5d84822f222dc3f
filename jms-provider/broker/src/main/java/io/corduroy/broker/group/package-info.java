/** The coordinator of consumer groups, by Kafka's classic protocol. Internal; not a supported API. */
@NullMarked
package io.corduroy.broker.group;

import org.jspecify.annotations.NullMarked;
