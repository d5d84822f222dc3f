/** Internal: bounded indexes that locate the records of a message. */
@NullMarked
package io.corduroy.broker.index;

import org.jspecify.annotations.NullMarked;
