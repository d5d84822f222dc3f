package io.corduroy.client.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.message.MessageEncoder;
import io.corduroy.protocol.message.MessageFields;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * The broker restarts while messages are buffered. NON_PERSISTENT ones cannot be claimed, so later messages may go to
 * other consumers.
 */
class NewEpochTest extends EngineFixture {

    private void send(String group, boolean persistent) {
        sequence++;
        MessageFields fields = new MessageFields();
        if (!group.isEmpty()) {
            fields.groupId(group);
        }
        engine.send(
                TestMessages.sendRequest(
                        1, ORDERS, 1, sequence, false, persistent, 4, 0, 0, 0, group, 0, MessageEncoder.encode(fields)),
                new Outcome<Nothing>());
        broker.run();
    }

    private List<Long> waiting() {
        return broker.unseen.stream().map(Delivery::producerSequence).toList();
    }

    private void sendEachKind() {
        connect();
        openConsumer(1, 10);
        send("a", true);
        send("a", false);
        send("", false);
        send("b", false);
        assertThat(waiting()).containsExactly(1L, 2L, 3L, 4L);
    }

    @Test
    void dropsNonPersistentMessagesThatMayHaveBeenOvertakenInTheirGroup() {
        sendEachKind();

        broker.restart();
        broker.run();

        assertThat(waiting()).containsExactly(1L, 3L);
    }

    @Test
    void dropsNothingWhenOnlyTheLinkWasLost() {
        sendEachKind();

        broker.cut();
        broker.run();

        assertThat(waiting()).containsExactly(1L, 2L, 3L, 4L);
    }

    @Test
    void withoutPrefetchTheNextMessageComesInThePlaceOfTheDroppedOne() {
        connect();
        openConsumer(1, 0);
        broker.run();
        engine.pull(1);
        send("a", false);
        assertThat(waiting()).containsExactly(1L);

        broker.restart();
        broker.run();
        send("a", false);

        assertThat(waiting()).containsExactly(2L);
    }
}
