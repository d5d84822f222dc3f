/** Tests the Kafka listener with Kafka Connect, Debezium and MirrorMaker 2. */
@NullMarked
package io.corduroy.interop.connect;

import org.jspecify.annotations.NullMarked;
