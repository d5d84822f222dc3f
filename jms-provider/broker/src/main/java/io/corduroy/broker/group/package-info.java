/**
 * Coordinates consumer groups by both of Kafka's protocols, on the partition's thread. Internal; not a supported API.
 */
@NullMarked
package io.corduroy.broker.group;

import org.jspecify.annotations.NullMarked;
