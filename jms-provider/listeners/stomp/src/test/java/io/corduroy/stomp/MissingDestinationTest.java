package io.corduroy.stomp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.StompClient;
import io.corduroy.protocol.AdminVerb;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A send to a missing destination fails in the gateway, so no partition knows that its transaction lacks it. */
class MissingDestinationTest extends StompFixture {
    MissingDestinationTest() {
        super(Map.of("destinations.auto-create", "false"));
    }

    @Test
    void aSendToAMissingQueueFailsTheCommitBehindIt() throws Exception {
        administer(AdminVerb.QUEUE_CREATE, Map.of("name", name));
        StompClient client = connect();
        client.request("BEGIN", "transaction:t");
        client.send(queue, "a", "transaction:t");

        client.writeRaw(("SEND\ntransaction:t\ndestination:" + queue + "-missing\n\nb\0"
                        + "COMMIT\ntransaction:t\nreceipt:1\n\n\0")
                .getBytes(UTF_8));

        assertEndsWithError(client, name + "-missing");
        assertThat(rest()).isEmpty();
    }
}
