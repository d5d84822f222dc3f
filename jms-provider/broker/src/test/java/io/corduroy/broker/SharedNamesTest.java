package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.DestinationName.Kind;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.routing.TopicPattern;
import io.corduroy.protocol.routing.VirtualQueue;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.ErrorCode;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What users could take from each other without a right: bindings, wildcard patterns and the names of temporary queues. */
@Tag("slow")
class SharedNamesTest {
    private static final VirtualQueue INBOX =
            VirtualQueue.of("Consumer.guest.VirtualTopic.pay").orElseThrow();
    private static final Map<String, String> FOR_READER = Map.of("binding.for-reader", "true");

    private final TestPartition partition = new TestPartitions(1, BrokerConfig.defaults()).of(1);
    private int services;

    @BeforeEach
    void enable() {
        grant("user:root", "admin", "");
        grant("user:service", "create,send,consume", "*");
        grant("user:*", "create", "temporary:*");
        administer("acl.enable", Map.of());
    }

    private void grant(String principal, String rights, String pattern) {
        administer(
                "acl.grant",
                pattern.isEmpty()
                        ? Map.of("principal", principal, "rights", rights)
                        : Map.of("principal", principal, "rights", rights, "on", pattern));
    }

    private void administer(String verb, Map<String, String> arguments) {
        TestClient service = new TestClient(partition, ClientInstanceId.internal(++services), "", false);
        service.attach();
        service.rows(verb, arguments);
    }

    private TestClient user(String name) {
        TestClient client = new TestClient(partition);
        client.user = name;
        client.attach();
        client.resumed();
        return client;
    }

    private ClientFrame.OpenConsumer binding(TestClient client, Map<String, String> options) {
        int topic = user("root").open(INBOX.topic());
        return new ClientFrame.OpenConsumer(
                1,
                client.nextRequest(),
                1,
                1,
                topic,
                INBOX.binding(),
                "",
                0,
                ClientFrame.OpenConsumer.Mode.SHARED,
                List.of(),
                options);
    }

    private static ClientFrame.OpenDestination creation(TestClient client, DestinationName name) {
        return new ClientFrame.OpenDestination(1, client.nextRequest(), name, true);
    }

    @Test
    void aPossibleSendDoesNotBindForAReaderWithoutTheTopic() {
        grant("role:guests", "browse", "queue:Consumer.guest.*");
        administer("acl.assign", Map.of("principal", "group:visitors", "role", "guests"));

        for (String name : List.of("service", "root")) {
            TestClient sender = user(name);
            assertThat(sender.failed(binding(sender, Map.of())).text())
                    .contains("corduroy subscription create 'VirtualTopic.pay' 'Consumer.guest.");
        }
        assertThat(partition.engine.state().subscription(INBOX.binding())).isNull();

        grant("role:guests", "consume", "topic:VirtualTopic.*");
        TestClient sender = user("service");
        sender.done(binding(sender, Map.of()));
    }

    @Test
    void aBindingForAReaderIsMadeAndThenServesSenders() {
        grant("user:guest", "consume", "queue:Consumer.guest.*");
        TestClient reader = user("service");
        TestClient sender = user("service");

        reader.done(binding(reader, FOR_READER));

        sender.done(binding(sender, Map.of()));
    }

    @Test
    void oneUserLeavesWildcardPatternsForTheOthers() {
        TestClient busy = user("service");
        for (int i = 0; i < 4_096; i++) {
            busy.tell(creation(busy, pattern("busy." + i)));
        }
        partition.settle();
        assertThat(busy.all(ServerFrame.DestinationOpened.class)).hasSize(4_096);
        busy.received.clear();

        assertThat(busy.failed(creation(busy, pattern("more"))).code()).isEqualTo(ErrorCode.RESOURCE_EXHAUSTED);
        TestClient quiet = user("root");
        for (int i = 0; i < 256; i++) {
            quiet.open(pattern("quiet." + i));
        }
        assertThat(quiet.failed(creation(quiet, pattern("more"))).code()).isEqualTo(ErrorCode.RESOURCE_EXHAUSTED);
    }

    private static DestinationName pattern(String prefix) {
        return new DestinationName(Kind.TOPIC, TopicPattern.PREFIX + prefix + ".>");
    }

    @Test
    void theTemporaryNamesOfAConnectionStayWithItsUser() {
        DestinationName first = new DestinationName(Kind.TEMPORARY_QUEUE, "ID:host-1:1:1");
        DestinationName next = new DestinationName(Kind.TEMPORARY_QUEUE, "ID:host-1:1:2");
        user("ada").open(first);
        TestClient eve = user("eve");
        assertThat(eve.failed(creation(eve, next)).code()).isEqualTo(ErrorCode.NOT_AUTHORIZED);

        partition.assertRebuilt();
        partition.crash();
        for (int minute = 0; minute < 5; minute++) {
            partition.advance(60_000);
        }
        assertThat(partition.engine.state().destination(first)).isNull();

        TestClient later = user("eve");
        assertThat(later.failed(creation(later, first)).code()).isEqualTo(ErrorCode.NOT_AUTHORIZED);
        later.open(new DestinationName(Kind.TEMPORARY_QUEUE, "ID:host-1:2:1"));
        user("ada").open(first);
    }
}
