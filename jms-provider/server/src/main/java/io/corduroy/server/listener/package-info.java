/**
 * The extension point for listeners of other protocols, which translate their requests to native frames.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.server.listener;

import org.jspecify.annotations.NullMarked;
