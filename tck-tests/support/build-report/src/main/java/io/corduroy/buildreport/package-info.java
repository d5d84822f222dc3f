/** Reduces the output of {@code mvn verify} to a line per module, the failures and a summary. */
@NullMarked
package io.corduroy.buildreport;

import org.jspecify.annotations.NullMarked;
