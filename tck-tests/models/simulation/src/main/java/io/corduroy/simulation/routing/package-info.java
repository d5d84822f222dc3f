/** Applications that use wildcards, virtual topics and composite destinations. */
@NullMarked
package io.corduroy.simulation.routing;

import org.jspecify.annotations.NullMarked;
