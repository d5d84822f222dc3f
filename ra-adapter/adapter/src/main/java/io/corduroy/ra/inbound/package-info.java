/**
 * Message delivery to message-driven beans.
 *
 * <p>Internal; only the activation spec and the MXBean are supported.
 */
@NullMarked
package io.corduroy.ra.inbound;

import org.jspecify.annotations.NullMarked;
