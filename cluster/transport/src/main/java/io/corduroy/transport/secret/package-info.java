/**
 * Authenticates both ends of a link by a shared secret.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.transport.secret;

import org.jspecify.annotations.NullMarked;
