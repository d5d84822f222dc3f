/** Runs generated configurations on Artemis and Classic and, converted, on Corduroy. */
@NullMarked
package io.corduroy.conversion;

import org.jspecify.annotations.NullMarked;
