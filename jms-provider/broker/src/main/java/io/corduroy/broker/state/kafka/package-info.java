/**
 * Internal: the sequences of Kafka producers, the offsets of consumer groups, and the rule by which users share their
 * memory. The parent package applies records to this state, so nothing here may refer to it.
 */
@NullMarked
package io.corduroy.broker.state.kafka;

import org.jspecify.annotations.NullMarked;
