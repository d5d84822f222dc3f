package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.record.NameFields;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.DestinationSettings;
import io.corduroy.protocol.destination.QueueLayout;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.InvalidArgumentException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Several shares of one destination on one partition. */
class QueuePartitionsTest {

    private static final DestinationName EVENTS = new DestinationName(DestinationName.Kind.TOPIC, "events");

    @Test
    void aQueuePartitionHasAFixedEncoding() {
        ByteBuffer bytes = ByteBuffer.allocate(9);

        NameFields.put(bytes, EVENTS.withQueuePartition(5));

        assertThat(HexFormat.of().formatHex(bytes.array())).isEqualTo("41066576656e747305");
        assertThat(NameFields.get(bytes.flip())).isEqualTo(EVENTS.withQueuePartition(5));
    }

    @Test
    void queuePartitionsAndTheirSubscriptionsAreRebuilt() {
        TestPartition partition = new TestPartition();
        TestClient service = new TestClient(partition, ClientInstanceId.internal(1), "", false);
        service.attach();
        service.done(service.admin("topic.create", Map.of("name", "events", "stream", "true", "partitions", "3")));
        Map<String, String> settings = Objects.requireNonNull(
                        partition.engine.state().destination(EVENTS))
                .settingsForClients();

        for (int queuePartition = 0; queuePartition < 3; queuePartition++) {
            service.ask(
                    new ClientFrame.OpenDestination(
                            1,
                            service.nextRequest(),
                            EVENTS.withQueuePartition(queuePartition),
                            false,
                            settings,
                            false),
                    ServerFrame.DestinationOpened.class);
            service.done(service.admin(
                    "subscription.create",
                    Map.of(
                            "topic",
                            "events",
                            "subscription",
                            "audit",
                            "shared",
                            "true",
                            "share",
                            String.valueOf(queuePartition),
                            "user",
                            queuePartition == 0 ? "ann" : "")));
        }

        assertThat(partition
                        .engine
                        .state()
                        .subscriptionsNamed(
                                new SubscriptionSpec(SubscriptionSpec.Kind.SHARED_DURABLE, "", "audit", false)))
                .extracting(Subscription::user)
                .containsExactly("ann", "ann", "ann");
        assertThat(service.ask(
                                new ClientFrame.OpenDestination(
                                        1, service.nextRequest(), EVENTS.withQueuePartition(3), true, settings, false),
                                ServerFrame.Failed.class)
                        .code())
                .isEqualTo(ErrorCode.DESTINATION_UNKNOWN);
        partition.assertRebuilt();
    }

    /** A decided operation repeats a step that gets this code, and gives up on an invalid one. */
    @Test
    void aConfiguredQueueGetsMorePartitionsThanThereAreLogs() throws InvalidArgumentException {
        DestinationSettings configured = DestinationSettings.DEFAULTS.with(Map.of("partitions", "3"));
        BrokerConfig config =
                BrokerConfig.builder().newDestinations(name -> configured).build();
        TestPartition partition = new TestPartition(1, config, TestPartition.SMALL, 1);

        int queue = TestClient.attached(partition).open(TestClient.ORDERS);

        String layout = Objects.requireNonNull(partition.engine.state().destination(queue))
                .settings()
                .layout();
        assertThat(QueueLayout.partitionsIn(layout)).containsExactly(1, 1, 1);
    }

    @Test
    void aWideningThatMeetsAnotherIsToBeRepeated() {
        KeyedStream stream = new KeyedStream(new TestPartition());
        TestClient client = stream.client;
        String queuePartition = QueueLayout.QUEUE_PARTITION_ARGUMENT;

        client.tell(client.admin("topic.alter", KeyedStream.arguments(queuePartition, "0", "layout", "1,1")));
        ClientFrame.Admin second =
                client.admin("topic.alter", KeyedStream.arguments(queuePartition, "0", "layout", "1,1,1"));

        assertThat(client.failed(second).code()).isEqualTo(ErrorCode.IN_USE);
    }
}
