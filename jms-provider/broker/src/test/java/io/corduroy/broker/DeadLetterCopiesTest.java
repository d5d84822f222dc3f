package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Messages of the partition's log reach the dead-letter queue from non-durable subscriptions. */
class DeadLetterCopiesTest {
    @Test
    void eachSubscriptionLeavesAWholeCopyEvenIfItEndsAtOnce() {
        TestPartition partition = new TestPartition();
        TestClient client = TestClient.attached(partition);
        client.done(client.admin("topic.create", Map.of("name", "news", "max-deliveries", "1")));
        int topic = client.open(TestClient.NEWS);
        long producer = client.producer(1);
        long liveBefore = partition.liveRecords();
        for (int consumer = 1; consumer <= 2; consumer++) {
            client.subscribe(consumer, topic, new SubscriptionSpec(SubscriptionSpec.Kind.UNSHARED, "", "", false), "");
        }
        LargeBody body = new LargeBody(1, 3);
        body.chunks(producer, 1, true).forEach(client::tell);
        client.ask(body.send(producer, 1, topic, 0, true), ServerFrame.SendConfirmed.class);

        for (ServerFrame.Deliver each : client.takeDeliveries()) {
            client.tell(new ClientFrame.Release(
                    1, client.nextRequest(), 1, each.consumerId(), true, TestClient.rangesOf(List.of(each))));
            client.closeConsumer(each.consumerId(), List.of());
        }

        client.consume(3, client.open(new DestinationName(DestinationName.Kind.QUEUE, "DLQ")), 10);
        List<ServerFrame.Deliver> dead = client.takeDeliveries();
        assertThat(dead).hasSize(2);
        for (ServerFrame.Deliver each : dead) {
            assertThat(each.origin().destination()).isEqualTo("topic://news");
            assertThat(each.origin().reason()).isEqualTo("DELIVERIES_USED_UP");
            assertThat(LargeBody.fetch(client, each)).isEqualTo(body.bytes);
            client.acknowledge(3, List.of(each));
        }
        assertThat(partition.liveRecords()).isEqualTo(liveBefore);
        assertThat(partition.engine.state().largeMessages(true).isEmpty()).isTrue();
        partition.assertRebuilt();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSubscriptionEndsOnlyAfterAllItsDeadLettersHaveMoved(boolean inDurableLog) {
        TestPartition partition = new TestPartition();
        TestClient client = TestClient.attached(partition);
        client.done(client.admin("topic.create", Map.of("name", "news", "max-deliveries", "1")));
        int topic = client.open(TestClient.NEWS);
        int count = inDurableLog ? 4_200 : 3;
        if (inDurableLog) {
            client.subscribe(
                    2, topic, new SubscriptionSpec(SubscriptionSpec.Kind.SHARED_DURABLE, "", "kept", false), "");
            client.closeConsumer(2, List.of());
        }
        client.subscribe(1, topic, new SubscriptionSpec(SubscriptionSpec.Kind.UNSHARED, "", "", false), "");
        client.credit(1, count);
        client.send(client.producer(1), topic, Collections.nCopies(count, "x").toArray(String[]::new));

        client.tell(new ClientFrame.Release(
                1, client.nextRequest(), 1, 1, true, TestClient.rangesOf(client.takeDeliveries())));
        client.closeConsumer(1, List.of());
        partition.settle();

        assertThat(partition.depth(client.open(new DestinationName(DestinationName.Kind.QUEUE, "DLQ"))))
                .isEqualTo(count);
        assertThat(Objects.requireNonNull(partition.engine.state().destination(topic))
                        .subscriptions())
                .hasSize(inDurableLog ? 1 : 0);
        partition.assertRebuilt();
    }

    @Test
    void aTopicIsNotDeletedWhileItsDeadLettersAreOnTheirWay() {
        TestPartition partition = new TestPartition();
        TestClient client = TestClient.attached(partition);
        TestClient operator = TestClient.attached(partition);
        client.done(client.admin("topic.create", Map.of("name", "news", "max-deliveries", "1")));
        int topic = client.open(TestClient.NEWS);
        client.subscribe(1, topic, new SubscriptionSpec(SubscriptionSpec.Kind.UNSHARED, "", "", false), "");
        client.send(client.producer(1), topic, "a", "b");
        Map<String, String> deletion = Map.of("name", "news", "force", "true");

        client.tell(new ClientFrame.Release(
                1, client.nextRequest(), 1, 1, true, TestClient.rangesOf(client.takeDeliveries())));
        ServerFrame.Failed refusal = operator.failed(operator.admin("topic.delete", deletion));
        operator.done(operator.admin("topic.delete", deletion));

        assertThat(refusal.text()).contains("dead letters");
        client.consume(3, client.open(new DestinationName(DestinationName.Kind.QUEUE, "DLQ")), 10);
        assertThat(client.takeDeliveries())
                .extracting(each -> each.origin().destination())
                .containsExactly("topic://news", "topic://news");
    }
}
