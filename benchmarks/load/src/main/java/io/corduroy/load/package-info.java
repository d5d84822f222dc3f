/** Drives a load against any Jakarta Messaging provider, verifies the messages and records throughput and latency. */
@org.jspecify.annotations.NullMarked
package io.corduroy.load;
