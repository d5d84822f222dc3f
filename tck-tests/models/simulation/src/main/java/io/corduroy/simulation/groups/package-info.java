/** Members of a Kafka consumer group, and a model of its generations and committed offsets. */
@NullMarked
package io.corduroy.simulation.groups;

import org.jspecify.annotations.NullMarked;
