package io.corduroy.kafka.api;

/** A node as Kafka clients address it. */
public record Broker(int id, String host, int port) {}
