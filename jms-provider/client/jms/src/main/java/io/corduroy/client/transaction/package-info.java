/** Internal: the identity and fencing of a session's current transaction. */
@NullMarked
package io.corduroy.client.transaction;

import org.jspecify.annotations.NullMarked;
