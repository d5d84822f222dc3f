/** An application that rewinds and forks its destination, and knows which messages must come again. */
@NullMarked
package io.corduroy.simulation.replay;

import org.jspecify.annotations.NullMarked;
