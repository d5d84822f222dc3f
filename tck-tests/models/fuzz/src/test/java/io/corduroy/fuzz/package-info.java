/** Coverage-guided fuzzing of the parsers that read external input. */
@NullMarked
package io.corduroy.fuzz;

import org.jspecify.annotations.NullMarked;
