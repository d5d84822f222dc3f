/** Internal: local, cross-partition and XA transactions. Runs on the partition's thread. */
@NullMarked
package io.corduroy.broker.transaction;

import org.jspecify.annotations.NullMarked;
