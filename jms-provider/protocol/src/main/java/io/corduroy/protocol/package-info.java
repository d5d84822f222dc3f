/**
 * The types of the protocol that applications see. The subpackages are internal.
 */
@NullMarked
package io.corduroy.protocol;

import org.jspecify.annotations.NullMarked;
