/** Delayed messages in the order of their due times, paged to checkpoints. Internal; not a supported API. */
@NullMarked
package io.corduroy.broker.schedule;

import org.jspecify.annotations.NullMarked;
