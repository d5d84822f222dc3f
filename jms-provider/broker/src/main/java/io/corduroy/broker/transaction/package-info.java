/** Internal: local, cross-partition and XA transactions. */
@NullMarked
package io.corduroy.broker.transaction;

import org.jspecify.annotations.NullMarked;
