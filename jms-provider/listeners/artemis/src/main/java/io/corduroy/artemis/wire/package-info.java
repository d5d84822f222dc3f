/**
 * Reads and writes the packets of Artemis' Core protocol, at its versions 130 to 132.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.artemis.wire;

import org.jspecify.annotations.NullMarked;
