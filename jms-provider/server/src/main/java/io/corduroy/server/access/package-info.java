/** A node's superusers and per-user limits. Internal; not a supported API. */
@NullMarked
package io.corduroy.server.access;

import org.jspecify.annotations.NullMarked;
