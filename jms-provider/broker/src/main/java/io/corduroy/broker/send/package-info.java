/** Internal: validates, stores and confirms sends. Runs on the partition's thread. */
@NullMarked
package io.corduroy.broker.send;

import org.jspecify.annotations.NullMarked;
