/** Obtains and caches OAuth access tokens. Internal. */
@NullMarked
package io.corduroy.client.oauth;

import org.jspecify.annotations.NullMarked;
