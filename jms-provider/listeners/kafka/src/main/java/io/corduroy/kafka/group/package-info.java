/** Translates Kafka's group and offset APIs to requests for the group coordinators. Internal; not a supported API. */
@NullMarked
package io.corduroy.kafka.group;

import org.jspecify.annotations.NullMarked;
