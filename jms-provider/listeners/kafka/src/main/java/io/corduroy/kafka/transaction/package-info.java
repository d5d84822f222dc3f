/**
 * The APIs of producer IDs and transactions.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.kafka.transaction;

import org.jspecify.annotations.NullMarked;
