package io.corduroy.stomp;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.StompClient;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Applications for Classic may use the names of other brokers' headers for their own data. */
class ClassicSyntaxTest extends StompFixture {
    ClassicSyntaxTest() {
        super(Map.of("gateway.name-syntax", "classic"));
    }

    @Test
    void aHeaderOfRabbitMqIsAProperty() throws IOException {
        StompClient client = connect();
        client.subscribe(queue);

        client.send(queue, "a", "expiration:12/29");

        assertThat(client.receive().headers()).containsEntry("expiration", "12/29");
    }
}
