/** Builds and runs the example applications as their users would. */
@NullMarked
package io.corduroy.examples;

import org.jspecify.annotations.NullMarked;
