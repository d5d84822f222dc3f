/** A Flink job that reads a Corduroy stream. */
@NullMarked
package example.flink;

import org.jspecify.annotations.NullMarked;
