package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame.OpenConsumer;
import io.corduroy.protocol.routing.TopicPattern;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A non-durable wildcard subscriber that extends to an added partition either misses nothing there or is told. */
class LateWildcardSubscriberTest {
    private static final SubscriptionSpec SHARED = new SubscriptionSpec(SubscriptionSpec.Kind.SHARED, "", "s", false);

    private final TestPartition partition = new TestPartition();

    private static DestinationName topic(String name) {
        return new DestinationName(DestinationName.Kind.TOPIC, name);
    }

    private static int pattern(TestClient client) {
        return client.open(topic(TopicPattern.PREFIX + "a.>"));
    }

    private static OpenConsumer extension(TestClient client) {
        int wildcard = pattern(client);
        return new OpenConsumer(
                1,
                client.nextRequest(),
                1,
                1,
                wildcard,
                SHARED,
                "",
                10,
                OpenConsumer.Mode.SHARED,
                List.of(),
                Map.of("wildcard.extends", "true"));
    }

    private TestClient publish(String name) {
        TestClient publisher = TestClient.attached(partition);
        publisher.send(publisher.producer(1), publisher.open(topic(name)), "news");
        return publisher;
    }

    private void publishAndDelete(String name) {
        TestClient publisher = publish(name);
        publisher.done(publisher.admin("topic.delete", Map.of("name", name, "force", "true")));
    }

    private void assertIsTold() {
        TestClient late = TestClient.attached(partition);
        assertThat(late.failed(extension(late)).text()).contains("may have missed messages");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void isToldOfATopicThatWasDeleted(boolean restarted) {
        publishAndDelete("a.b");
        if (restarted) {
            partition.engine.prepareStop();
            partition.advance(600_000);
            partition.crash();
        }

        assertIsTold();
    }

    @Test
    void isToldOfADeletedTopicWhoseNameIsNotKept() {
        for (int i = 0; i < 256; i++) {
            TestClient client = TestClient.attached(partition);
            client.open(topic("other." + i));
            client.done(client.admin("topic.delete", Map.of("name", "other." + i, "force", "true")));
            partition.disconnect(client, true);
        }
        publishAndDelete("a.b");

        assertIsTold();
    }

    @Test
    void isToldIfANewMemberCreatedTheSubscriptionAfterTheTopic() {
        publish("a.b");
        TestClient newcomer = TestClient.attached(partition);
        newcomer.subscribe(1, pattern(newcomer), SHARED, "");

        assertIsTold();
    }

    @Test
    void joinsAMemberThatCameBeforeTheTopic() {
        publishAndDelete("other");
        TestClient early = TestClient.attached(partition);
        early.done(extension(early));
        publish("a.b");

        TestClient late = TestClient.attached(partition);
        late.done(extension(late));

        assertThat(early.takeTexts()).containsExactly("news");
    }
}
