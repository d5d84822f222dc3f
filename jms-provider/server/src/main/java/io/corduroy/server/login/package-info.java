/**
 * Client authentication by a users file, JAAS or certificates.
 *
 * <p>Internal; only the JAAS login modules are supported.
 */
@NullMarked
package io.corduroy.server.login;

import org.jspecify.annotations.NullMarked;
