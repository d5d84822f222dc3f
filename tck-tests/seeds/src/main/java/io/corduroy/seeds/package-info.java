/** Makes property tests repeatable. */
@NullMarked
package io.corduroy.seeds;

import org.jspecify.annotations.NullMarked;
