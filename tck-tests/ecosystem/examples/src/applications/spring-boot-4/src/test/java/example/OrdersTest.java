package example;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.junit.CorduroyExtension;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

@SpringBootTest
@DirtiesContext
class OrdersTest {

    @RegisterExtension
    static final CorduroyExtension BROKER = new CorduroyExtension();

    @DynamicPropertySource
    static void connect(DynamicPropertyRegistry properties) {
        properties.add("corduroy.url", BROKER::url);
    }

    @Test
    void theListenerSurvivesABrokerRestart(@Autowired JmsTemplate jms) {
        BROKER.restart();

        jms.convertAndSend("orders", "order 2");

        assertThat(jms.receiveAndConvert("confirmations")).asString().startsWith("confirmed order 2");
    }
}
