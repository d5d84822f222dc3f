/**
 * What each administrative verb takes and returns: its arguments, its columns and its route.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.protocol.admin;

import org.jspecify.annotations.NullMarked;
