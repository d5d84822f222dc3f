/** Clusters of real processes on hosts of their own, and what can happen to a node while applications work. */
@NullMarked
package io.corduroy.faults.cluster;

import org.jspecify.annotations.NullMarked;
