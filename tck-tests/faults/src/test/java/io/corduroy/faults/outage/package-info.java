/** How long calls take while the broker is unreachable. */
@NullMarked
package io.corduroy.faults.outage;

import org.jspecify.annotations.NullMarked;
