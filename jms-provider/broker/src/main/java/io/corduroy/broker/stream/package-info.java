/** Reads streams by offset or time on the partition's thread, without subscriptions or log writes. Internal. */
@NullMarked
package io.corduroy.broker.stream;

import org.jspecify.annotations.NullMarked;
