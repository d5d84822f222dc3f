/**
 * Who may come in: users and their passwords' hashes in a file that the command line edits.
 *
 * <p>Internal; only the JAAS login modules are supported.
 */
@NullMarked
package io.corduroy.server.login;

import org.jspecify.annotations.NullMarked;
