/**
 * What clients of streams may observe under Kafka's transactions, compaction and DeleteRecords. The model knows only
 * requests and responses, and imports nothing from the product.
 */
@NullMarked
package io.corduroy.simulation.records;

import org.jspecify.annotations.NullMarked;
