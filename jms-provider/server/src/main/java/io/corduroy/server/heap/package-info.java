/** Internal: the heap that a node may use, and the share of each of its consumers. */
@NullMarked
package io.corduroy.server.heap;

import org.jspecify.annotations.NullMarked;
