package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.AppendStatus;
import io.corduroy.protocol.value.ErrorCode;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AppendTest {
    private final TestPartition partition = new TestPartition(
            BrokerConfig.defaults().toBuilder().memoryBytes(8 << 20).build());
    private final StreamAppender appender = new StreamAppender(partition);
    private final TestClient client = appender.client;

    @Test
    void subscriptionsGetAppendedAndSentMessagesInOffsetOrderWithDistinctIds() {
        subscribe();

        assertThat(appender.append(-1, -1, -1, "a", "b")).isEqualTo("STORED 0");
        client.send(client.producer(1), appender.stream, "c");
        assertThat(appender.append(-1, -1, -1, "a", "b")).isEqualTo("STORED 3");

        assertThat(client.deliveries())
                .map(each -> each.producer() + "-" + each.producerSequence())
                .doesNotHaveDuplicates();
        assertThat(client.takeTexts()).containsExactly("a", "b", "c", "a", "b");
        partition.assertRebuilt();
    }

    @Test
    void sequencesAndEpochsAreChecked() {
        assertThat(appender.append(7, 0, 1, "x")).isEqualTo("UNKNOWN_PRODUCER -1");
        for (int i = 0; i < 6; i++) {
            assertThat(appender.append(7, 0, i, "m" + i)).isEqualTo("STORED " + i);
        }
        assertThat(appender.append(7, 0, 1, "x")).isEqualTo("DUPLICATE 1");
        assertThat(appender.append(7, 0, 0, "x")).isEqualTo("OUT_OF_ORDER -1");
        assertThat(appender.append(7, 0, 5, "x", "x")).isEqualTo("OUT_OF_ORDER -1");
        assertThat(appender.append(7, 0, 7, "x")).isEqualTo("OUT_OF_ORDER -1");
        assertThat(appender.append(7, 1, 6, "x")).isEqualTo("OUT_OF_ORDER -1");
        assertThat(appender.append(7, 1, 0, "m6")).isEqualTo("STORED 6");
        assertThat(appender.append(7, 0, 6, "x")).isEqualTo("STALE_EPOCH -1");

        assertThat(appender.readAll()).hasSize(7).doesNotContain("x");
    }

    @Test
    void aProducerContinuesItsSequenceInARecreatedStream() {
        appender.append(7, 0, 0, "a", "b");
        assertThat(client.failed(client.admin("topic.delete", Map.of("name", "news")))
                        .text())
                .contains("unread");
        client.done(client.admin("topic.delete", Map.of("name", "news", "unread", "true")));
        partition.assertRebuilt();
        StreamAppender again = new StreamAppender(partition);

        assertThat(again.append(7, 0, 3, "d")).isEqualTo("OUT_OF_ORDER -1");
        assertThat(again.append(7, 0, 2, "c")).isEqualTo("STORED 0");
        assertThat(again.append(7, 0, 2, "c")).isEqualTo("DUPLICATE 0");
        assertThat(again.append(7, 0, 3, "d")).isEqualTo("STORED 1");
        assertThat(again.readAll()).containsExactly("c", "d");
        partition.assertRebuilt();
    }

    @Test
    void onlyAnUnknownProducerResumesAtAnySequence() {
        assertThat(resume(40, "a").status()).isEqualTo(AppendStatus.STORED);
        assertThat(resume(40, "a").status()).isEqualTo(AppendStatus.DUPLICATE);
        assertThat(resume(42, "x").status()).isEqualTo(AppendStatus.OUT_OF_ORDER);
        assertThat(appender.append(7, 0, 41, "b")).isEqualTo("STORED 1");

        assertThat(appender.readAll()).containsExactly("a", "b");
        partition.assertRebuilt();
    }

    private ServerFrame.Appended resume(int sequence, String text) {
        ClientFrame.Append batch = appender.batch(7, 0, sequence, List.of(text));
        return client.ask(
                new ClientFrame.Append(
                        1, batch.requestId(), appender.stream, 7, 0, sequence, batch.messages(), true, false),
                ServerFrame.Appended.class);
    }

    @Test
    void aFullStreamRejectsNewBatchesButConfirmsRetries() {
        subscribe();
        client.done(client.admin("topic.alter", Map.of("name", "news", "max-messages", "2")));
        client.tell(appender.batch(7, 0, 0, List.of("a", "b")));

        assertThat(appender.append(7, 0, 0, "a", "b")).isEqualTo("DUPLICATE 0");
        assertThat(client.failed(appender.batch(7, 0, 2, List.of("c"))).code()).isEqualTo(ErrorCode.RESOURCE_EXHAUSTED);
    }

    @Test
    void aFullDiskRejectsNewBatchesUntilSpaceReturns() {
        String text = "x".repeat(100_000);
        partition.disk.setCapacityBytes(4 << 20);
        int stored = -1;
        while (client.all(ServerFrame.Failed.class).isEmpty()) {
            client.tell(appender.batch(7, 0, ++stored, List.of(text)));
            partition.advance(1);
        }

        assertThat(client.take(ServerFrame.Failed.class).code()).isEqualTo(ErrorCode.RESOURCE_EXHAUSTED);
        assertThat(appender.append(7, 0, stored - 1, text)).isEqualTo("DUPLICATE " + (stored - 1));
        assertThat(appender.readAll()).hasSize(stored);

        partition.disk.setCapacityBytes(Long.MAX_VALUE);
        partition.advance(5_000);

        assertThat(appender.append(7, 0, stored + 1, "late")).isEqualTo("OUT_OF_ORDER -1");
        assertThat(appender.append(7, 0, stored, text)).isEqualTo("STORED " + stored);
        partition.assertRebuilt();
    }

    @Test
    void anInvalidBatchStoresNothing() {
        ClientFrame.Append truncated = appender.batch(7, 0, 0, List.of("a", "b"));
        truncated.messages().limit(truncated.messages().limit() - 1);
        ClientFrame.Append toQueue = new ClientFrame.Append(
                1,
                99,
                client.open(TestClient.ORDERS),
                -1,
                0,
                0,
                appender.batch(7, 0, 0, List.of("a")).messages(),
                false,
                false);

        assertThat(List.of(truncated, appender.batch(7, 0, 0, List.of()), appender.batch(7, -1, 0, List.of("a"))))
                .map(each -> client.failed(each).code())
                .containsOnly(ErrorCode.INVALID_ARGUMENT);
        assertThat(client.failed(appender.batch(7, 0, 0, Collections.nCopies(3, "x".repeat(100_000))))
                        .code())
                .isEqualTo(ErrorCode.MESSAGE_TOO_LARGE);
        assertThat(client.failed(toQueue).code()).isEqualTo(ErrorCode.DESTINATION_CONFLICT);
        assertThat(appender.readAll()).isEmpty();
    }

    @Test
    void appendingRequiresTheSendRight() {
        GroupClient.enforce(partition, Map.of("user:*", "*"));

        assertThat(client.failed(appender.batch(7, 0, 0, List.of("a"))).code()).isEqualTo(ErrorCode.NOT_AUTHORIZED);
    }

    private void subscribe() {
        client.subscribe(
                1, appender.stream, new SubscriptionSpec(SubscriptionSpec.Kind.SHARED_DURABLE, "", "s", false), "");
    }
}
