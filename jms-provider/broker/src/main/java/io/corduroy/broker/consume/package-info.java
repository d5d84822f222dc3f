/** Internal: opens consumers and processes their acknowledgments. */
@NullMarked
package io.corduroy.broker.consume;

import org.jspecify.annotations.NullMarked;
