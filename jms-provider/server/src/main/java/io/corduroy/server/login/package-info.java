/**
 * Client authentication by a users file, the cluster's users, proofs of earlier logins, JAAS, access tokens or certificates.
 *
 * <p>Internal; only the JAAS login modules are supported.
 */
@NullMarked
package io.corduroy.server.login;

import org.jspecify.annotations.NullMarked;
