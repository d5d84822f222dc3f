package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.admin.AdminBudget;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Lists run in steps, come in pages, and count against a budget. */
class LongListTest {
    private static final int QUEUES = 600;

    private final TestPartition partition =
            new TestPartition(BrokerConfig.builder().memoryBytes(64 << 20).build());
    private final TestClient client = TestClient.attached(partition);
    private final List<String> names = IntStream.range(0, QUEUES)
            .mapToObj(i -> "n".repeat(1_000) + i)
            .sorted()
            .toList();

    @BeforeEach
    void createQueues() {
        partition.checking = false;
        names.forEach(name -> client.tell(client.admin("queue.create", Map.of("name", name))));
        partition.settle();
        client.received.clear();
    }

    @Test
    void aLongListTakesSeveralStepsAndComesInPages() {
        client.tell(client.admin("queue.list", Map.of()));
        assertThat(client.received).isEmpty();

        partition.settle();

        List<Map<String, String>> rows = new ArrayList<>();
        client.all(ServerFrame.MoreRows.class).forEach(page -> rows.addAll(page.rows()));
        rows.addAll(client.take(ServerFrame.Rows.class).rows());
        assertThat(client.received).hasSizeGreaterThan(1);
        assertThat(rows).extracting(row -> row.get("name")).isEqualTo(names);
    }

    @Test
    void aSingleNameIsFoundWithoutVisitingTheOthers() {
        client.tell(client.admin("queue.list", Map.of("pattern", names.get(7))));

        assertThat(client.take(ServerFrame.Rows.class).rows())
                .extracting(row -> row.get("name"))
                .containsExactly(names.get(7));
    }

    @Test
    void theSubscriptionsOfOneNameAreFoundWithoutVisitingTheOthers() {
        client.tell(client.admin("topic.create", Map.of("name", "t")));
        partition.settle();
        names.forEach(name -> client.tell(
                client.admin("subscription.create", Map.of("topic", "t", "subscription", name, "shared", "true"))));
        client.tell(client.admin(
                "subscription.create", Map.of("topic", "t", "subscription", names.get(1), "client-id", "shop")));
        partition.settle();
        client.received.clear();

        client.tell(client.admin("subscription.list", Map.of("pattern", names.get(1))));

        assertThat(client.take(ServerFrame.Rows.class).rows())
                .extracting(row -> row.get("subscription"))
                .containsExactly(names.get(1), names.get(1));
    }

    @Test
    void theLayoutsOfAllTopicsTakeSeveralSteps() {
        names.forEach(name -> client.tell(client.admin("topic.create", Map.of("name", name))));
        partition.settle();
        client.received.clear();

        client.tell(client.admin("topic.layout", Map.of()));
        assertThat(client.received).isEmpty();
        partition.settle();

        assertThat(client.all(ServerFrame.MoreRows.class).stream()
                                .mapToInt(page -> page.rows().size())
                                .sum()
                        + client.take(ServerFrame.Rows.class).rows().size())
                .isEqualTo(QUEUES);
    }

    @Test
    void theStatisticsOfManySubscriptionsTakeSeveralSteps() {
        client.tell(client.admin("topic.create", Map.of("name", "t")));
        partition.settle();
        IntStream.range(0, 600)
                .forEach(i -> client.tell(client.admin(
                        "subscription.create", Map.of("topic", "t", "subscription", "s" + i, "shared", "true"))));
        partition.settle();
        client.send(client.producer(1), client.open(new DestinationName(DestinationName.Kind.TOPIC, "t")), "a");
        partition.advance(1_234);
        client.received.clear();

        client.tell(client.admin("topic.stat", Map.of("name", "t")));
        assertThat(client.received).isEmpty();
        partition.settle();

        assertThat(client.take(ServerFrame.Rows.class).rows().get(0))
                .containsEntry("subscriptions", "600")
                .containsEntry("oldest-ms", "1234");
    }

    @Test
    void aPatternWithManyStarsGetsAResponse() {
        assertThat(client.rows("queue.list", Map.of("pattern", "*n".repeat(500) + "*599")))
                .hasSize(1);
    }

    @Test
    void aClientThatDoesNotReadGetsOnlyShortLists() {
        partition.setWritable(client, false);

        assertThat(client.failed(client.admin("queue.list", Map.of())).code()).isEqualTo(ErrorCode.RESOURCE_EXHAUSTED);
        assertThat(client.rows("queue.list", Map.of("limit", "2"))).hasSize(2);
    }

    @Test
    void oneUserCannotTakeTheWholeBudgetAndGetsItBack() {
        TestClient other = new TestClient(partition);
        other.user = "other";
        other.attach();
        Map<String, String> purge = Map.of("name", names.get(0), "selector", "a OR ".repeat(2_000) + "a");

        for (int round = 0; round < 3; round++) {
            IntStream.range(0, 20)
                    .forEach(i -> client.failed(
                            client.admin("message.purge", Map.of("name", "missing", "selector", " ".repeat(9_000)))));
            client.received.clear();
            IntStream.range(0, 20).forEach(i -> client.tell(client.admin("message.purge", purge)));

            assertThat(other.rows("message.purge", purge)).hasSize(1);
            assertThat(client.all(ServerFrame.Rows.class)).hasSize(8);
            assertThat(client.all(ServerFrame.Failed.class))
                    .hasSize(12)
                    .allMatch(each -> each.text().equals(AdminBudget.EXHAUSTED));
        }
    }
}
