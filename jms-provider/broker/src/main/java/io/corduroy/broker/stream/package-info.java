/** Reads streams by offset and finds offsets by time, without subscriptions or log writes. Internal. */
@NullMarked
package io.corduroy.broker.stream;

import org.jspecify.annotations.NullMarked;
