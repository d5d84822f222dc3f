package io.corduroy.conformance;

import org.junit.jupiter.api.Tag;

/** The same on a node with three partitions. */
@Tag("slow")
class QueuesOverPartitionsTest extends QueuesTest {

    @Override
    Broker newBroker() {
        return Broker.withPartitions(3);
    }
}
