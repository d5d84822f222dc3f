package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.value.ErrorCode;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A move takes no message that a consumer of the previous leader may be processing. */
class MoveAfterRestartTest {
    @Test
    void isRefusedUntilTheConsumersAreBackOrGone() {
        TestPartition partition = new TestPartition();
        TestClient consumer = TestClient.attached(partition);
        int queue = consumer.open(TestClient.ORDERS);
        int target = consumer.open(new DestinationName(DestinationName.Kind.QUEUE, "other"));
        consumer.send(consumer.producer(1), queue, "held");
        consumer.consume(1, queue, 1);
        partition.crash();
        TestClient operator = TestClient.attached(partition);
        Map<String, String> move = Map.of("from", "orders", "to", "other");

        assertThat(operator.failed(operator.admin("message.move", move)).code()).isEqualTo(ErrorCode.IN_USE);

        partition.advance(60_000);
        operator.rows("message.move", move);
        assertThat(partition.depth(target)).isOne();
    }
}
