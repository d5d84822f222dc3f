/** Internal: destination names as text, and JNDI references. */
@NullMarked
package io.corduroy.client.naming;

import org.jspecify.annotations.NullMarked;
