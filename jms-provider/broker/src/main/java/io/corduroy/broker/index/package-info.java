/** Internal: bounded indexes that locate the records of a message. Used on the partition's thread. */
@NullMarked
package io.corduroy.broker.index;

import org.jspecify.annotations.NullMarked;
