package io.corduroy.kafka;

import java.io.IOException;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

/** One broker with three log partitions for all tests of a class. */
@SuppressWarnings("NullAway.Init")
abstract class SharedBroker {

    static TestBroker broker;
    static Admin admin;

    @BeforeAll
    static void startBroker() throws IOException {
        broker = TestBroker.start(Map.of("node.partitions", "3", "node.loops", "2"));
        admin = broker.admin();
    }

    @AfterAll
    static void stopBroker() {
        admin.close();
        broker.close();
    }
}
