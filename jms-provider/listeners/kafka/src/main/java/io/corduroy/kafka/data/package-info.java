/**
 * Writes and reads records: Produce, InitProducerId, Fetch and ListOffsets.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.kafka.data;

import org.jspecify.annotations.NullMarked;
