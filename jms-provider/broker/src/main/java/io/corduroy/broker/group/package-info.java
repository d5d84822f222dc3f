/**
 * Coordinates consumer groups by Kafka's classic protocol, on the partition's thread. Internal; not a supported API.
 */
@NullMarked
package io.corduroy.broker.group;

import org.jspecify.annotations.NullMarked;
