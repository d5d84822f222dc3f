/** Runs the packaged server and its Kafka clients as child processes. */
@NullMarked
package io.corduroy.interop;

import org.jspecify.annotations.NullMarked;
