/** Internal: splits large message bodies into chunks and reassembles them. */
@NullMarked
package io.corduroy.client.large;

import org.jspecify.annotations.NullMarked;
