/** What clients do when the broker is unreachable. */
@NullMarked
package io.corduroy.faults.outage;

import org.jspecify.annotations.NullMarked;
