/**
 * What a mirror and its source say to each other, inside {@code MirrorCall} and {@code MirrorReply} frames.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.protocol.mirror;

import org.jspecify.annotations.NullMarked;
