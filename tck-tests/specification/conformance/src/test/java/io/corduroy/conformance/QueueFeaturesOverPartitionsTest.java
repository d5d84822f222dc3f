package io.corduroy.conformance;

import org.junit.jupiter.api.Tag;

/** The same on a node with three partitions. */
@Tag("slow")
class QueueFeaturesOverPartitionsTest extends QueueFeaturesTest {

    @Override
    Broker newBroker() {
        return Broker.withPartitions(3);
    }
}
