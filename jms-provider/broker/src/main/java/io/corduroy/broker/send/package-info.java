/** Internal: validates, stores and confirms what producers send. */
@NullMarked
package io.corduroy.broker.send;

import org.jspecify.annotations.NullMarked;
