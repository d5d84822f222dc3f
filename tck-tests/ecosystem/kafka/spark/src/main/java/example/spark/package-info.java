/** A Spark job that reads a Corduroy stream. */
@NullMarked
package example.spark;

import org.jspecify.annotations.NullMarked;
