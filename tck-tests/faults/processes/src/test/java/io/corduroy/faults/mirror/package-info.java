/** Mirrors in real processes: promotions, planned switches, and what a mirror costs its source. */
@NullMarked
package io.corduroy.faults.mirror;

import org.jspecify.annotations.NullMarked;
