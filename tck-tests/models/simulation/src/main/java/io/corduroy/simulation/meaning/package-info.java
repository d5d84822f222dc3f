/** Compares states by what their queries return, so that a checkpoint or a page cannot change what is delivered. */
@NullMarked
package io.corduroy.simulation.meaning;

import org.jspecify.annotations.NullMarked;
