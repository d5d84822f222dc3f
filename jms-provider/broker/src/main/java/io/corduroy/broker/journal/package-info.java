/** Internal: appends records, applies them once committed and sends the responses, on the partition's thread. */
@NullMarked
package io.corduroy.broker.journal;

import org.jspecify.annotations.NullMarked;
