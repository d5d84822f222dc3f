/** Internal: appends records, applies them once committed and sends the responses. */
@NullMarked
package io.corduroy.broker.journal;

import org.jspecify.annotations.NullMarked;
