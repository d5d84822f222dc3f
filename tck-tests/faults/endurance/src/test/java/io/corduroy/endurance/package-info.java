/** A long run of a secured cluster under churn and faults, which must lose no message and leak no resource. */
@NullMarked
package io.corduroy.endurance;

import org.jspecify.annotations.NullMarked;
