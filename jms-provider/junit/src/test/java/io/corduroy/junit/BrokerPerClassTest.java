package io.corduroy.junit;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(CorduroyExtension.class)
@Tag("slow")
class BrokerPerClassTest {

    @BeforeAll
    static void sendThree(ConnectionFactory factory) {
        try (JMSContext jms = factory.createContext()) {
            for (int i = 0; i < 3; i++) {
                jms.createProducer().send(jms.createQueue("orders"), "shared");
            }
        }
    }

    @AfterAll
    static void assertReceivesOne(CorduroyExtension broker) {
        try (JMSContext jms = broker.connectionFactory().createContext()) {
            assertThat(jms.createConsumer(jms.createQueue("orders")).receiveBody(String.class, 20_000))
                    .isEqualTo("shared");
        }
    }

    @Test
    void aTestUsesTheBrokerOfItsClass(CorduroyExtension broker) {
        assertReceivesOne(broker);
    }

    @Nested
    class Inner {
        @Test
        void aNestedTestUsesItToo(CorduroyExtension broker) {
            assertReceivesOne(broker);
        }
    }
}
