/**
 * Client authentication by a users file, JAAS, access tokens or certificates.
 *
 * <p>Internal; only the JAAS login modules are supported.
 */
@NullMarked
package io.corduroy.server.login;

import org.jspecify.annotations.NullMarked;
