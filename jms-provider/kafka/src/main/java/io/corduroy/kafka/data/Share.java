package io.corduroy.kafka.data;

/** A Kafka partition as native frames address it. */
record Share(int logPartition, int destinationId) {}
