/** Internal: flushes, checkpoints, compaction and recovery of a partition's logs. */
@NullMarked
package io.corduroy.broker.storage;

import org.jspecify.annotations.NullMarked;
