/**
 * Delayed messages by due time, paged to checkpoints. Only the partition's thread uses these classes, except for
 * images. Internal; not a supported API.
 */
@NullMarked
package io.corduroy.broker.schedule;

import org.jspecify.annotations.NullMarked;
