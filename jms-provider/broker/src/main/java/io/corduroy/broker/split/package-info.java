/** Divides a stopped site's only log into several partitions. Internal; not a supported API. */
@NullMarked
package io.corduroy.broker.split;

import org.jspecify.annotations.NullMarked;
