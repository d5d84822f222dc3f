/** The history of what applications did and saw, and the checks of Corduroy's guarantees against it. */
@NullMarked
package io.corduroy.simulation.history;

import org.jspecify.annotations.NullMarked;
