package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame.OpenConsumer;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ErrorCode;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SeenClaimsTest {
    private final TestClient client = TestClient.attached(new TestPartition());
    private final int queue = client.open(new DestinationName(DestinationName.Kind.QUEUE, "q"));

    @Test
    void aMalformedOptionIsRefusedAndOpensNoConsumer() {
        client.send(client.producer(1), queue, "a");
        List<String> malformed = List.of(
                "",
                "4",
                "4:",
                ":1",
                "4:1,",
                "4:-1",
                "30:1",
                "4:1;4:2",
                "4:" + "9".repeat(19),
                "4:1,".repeat(30) + "4:1",
                "4:1,".repeat(16_000) + "4:1");

        for (String text : malformed) {
            ServerFrame.Failed failed = client.failed(open(text));

            assertThat(failed.code()).as(text).isEqualTo(ErrorCode.INVALID_ARGUMENT);
            assertThat(failed.text()).contains("consumer.seen-claims");
        }
        assertThat(client.deliveries()).isEmpty();
    }

    @Test
    void theLargestValidOptionIsAccepted() {
        client.send(client.producer(1), queue, "a");

        client.done(open(("29:" + "9".repeat(18) + ",").repeat(29) + "0:0"));

        assertThat(client.takeTexts()).containsExactly("a");
    }

    private OpenConsumer open(String seenClaims) {
        return new OpenConsumer(
                1,
                client.nextRequest(),
                1,
                1,
                queue,
                SubscriptionSpec.OF_QUEUE,
                "",
                1,
                OpenConsumer.Mode.SHARED,
                List.of(),
                Map.of("consumer.seen-claims", seenClaims));
    }
}
