/** Internal: the implementation behind the connection factories. */
@NullMarked
package io.corduroy.client.provider;

import org.jspecify.annotations.NullMarked;
