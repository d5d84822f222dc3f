/**
 * Administrative operations that span partitions. One of the node's own client engines sends their steps to the partitions, and the
 * rows that those return are merged here. The package is pure, so the simulator runs it.
 */
@NullMarked
package io.corduroy.server.operation;

import org.jspecify.annotations.NullMarked;
