package io.corduroy.openwire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.harness.Await;
import io.corduroy.harness.OpenWireClient;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.activemq.ActiveMQConnection;
import org.apache.activemq.command.ActiveMQMessage;
import org.apache.activemq.command.ActiveMQQueue;
import org.apache.activemq.command.ActiveMQTempQueue;
import org.apache.activemq.command.ActiveMQTextMessage;
import org.apache.activemq.command.ConnectionInfo;
import org.apache.activemq.command.ConsumerInfo;
import org.apache.activemq.command.DataArrayResponse;
import org.apache.activemq.command.LocalTransactionId;
import org.apache.activemq.command.MessageAck;
import org.apache.activemq.command.MessageDispatch;
import org.apache.activemq.command.MessageId;
import org.apache.activemq.command.MessagePull;
import org.apache.activemq.command.RemoveInfo;
import org.apache.activemq.command.TransactionInfo;
import org.apache.activemq.command.XATransactionId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Clients that crash, reconnect or disagree with the broker. */
@Tag("slow")
class RecoveryTest extends ListenerFixture {
    private MessageDispatch first(OpenWireClient client, int prefetch) throws IOException {
        client.must(client.consumer(wireQueue(), prefetch));
        return client.next(MessageDispatch.class);
    }

    private static String text(MessageDispatch dispatch) throws JMSException {
        return ((Message) dispatch.getMessage()).getBody(String.class);
    }

    private void awaitEnd() {
        Await.until("the connections have ended", () -> gateway.chargedBytes() == 0);
    }

    @Test
    void aCrashingConsumersMessageBecomesADeadLetterAndItsPrefetchDoesNot() throws Exception {
        createQueue(Map.of("max-deliveries", "3", "dead-letter-queue", "crashed"));
        send("bad", "b", "c");
        closeConnections();
        for (int crashes = 0; crashes < 3; crashes++) {
            try (OpenWireClient client = raw().logIn()) {
                assertThat(text(first(client, 10))).isEqualTo("bad");
                client.next(MessageDispatch.class);
                client.next(MessageDispatch.class);
            }
            awaitEnd();
        }

        MessageConsumer consumer = session().createConsumer(queue);
        assertThat(List.of(show(next(consumer)), show(next(consumer)))).containsExactly("b*", "c*");
        assertThat(show(next(session().createConsumer(new ActiveMQQueue("crashed")))))
                .startsWith("bad");
    }

    @Test
    void aMessageThatOnlyTheClientFindsExpiredNeitherLoopsNorIsLost() throws Exception {
        Session session = session();
        session.createProducer(queue).send(session.createTextMessage("a"), Message.DEFAULT_DELIVERY_MODE, 4, 3_600_000);
        send("b");
        try (OpenWireClient client = raw().logIn()) {
            client.must(new MessageAck(first(client, 1), MessageAck.EXPIRED_ACK_TYPE, 1));

            assertThat(text(client.next(MessageDispatch.class))).isEqualTo("b");
            client.must(client.login().createRemoveCommand());
        }
        assertThat(rest()).containsExactly("a", "b*");
    }

    @Test
    void theKindUnmatchedConsumesButAnUnknownMessageConsumesNothing() throws Exception {
        send("a", "b");
        try (OpenWireClient client = raw().logIn()) {
            client.must(new MessageAck(first(client, 1), MessageAck.UNMATCHED_ACK_TYPE, 1));
            MessageAck unknown = new MessageAck(client.next(MessageDispatch.class), MessageAck.STANDARD_ACK_TYPE, 1);
            unknown.setLastMessageId(client.message(wireQueue(), 0).getMessageId());

            assertThat(client.ask(unknown)).contains("no longer assigned");
            client.must(client.login().createRemoveCommand());
        }
        assertThat(rest()).containsExactly("b*");
    }

    @Test
    void theFirstMessageOfAGroupIsFlaggedAgainAfterTheGroupWasClosed() throws Exception {
        Session session = session();
        MessageConsumer consumer = session.createConsumer(queue);
        List<Boolean> flags = new ArrayList<>();

        for (int sequence : new int[] {1, 2, -1, 1}) {
            Message message = session.createMessage();
            message.setStringProperty("JMSXGroupID", "account");
            message.setIntProperty("JMSXGroupSeq", sequence);
            session.createProducer(queue).send(message);
            flags.add(next(consumer).getBooleanProperty("JMSXGroupFirstForConsumer"));
        }

        assertThat(flags).containsExactly(true, false, false, true);
    }

    @Test
    void aReplayedAcknowledgmentThatMatchesNothingSucceeds() throws Exception {
        try (OpenWireClient client = raw()) {
            ConnectionInfo login = client.login();
            login.setFailoverReconnect(true);
            client.must(login);
            ConsumerInfo consumer = client.consumer(wireQueue(), 1);
            client.must(consumer);
            MessageAck replayed = new MessageAck(client.message(wireQueue(), 0), MessageAck.STANDARD_ACK_TYPE, 1);
            replayed.setConsumerId(consumer.getConsumerId());

            assertThat(client.ask(replayed)).isEmpty();
        }
    }

    /** A replayed pull gets an empty dispatch of its own, which ends a later receive before its message has arrived. */
    @Test
    void aPullDoesNotShowThatTheMessageBeforeItWasSeen() throws Exception {
        send("a");
        try (OpenWireClient client = raw().logIn()) {
            ConsumerInfo consumer = client.consumer(wireQueue(), 0);
            client.must(consumer);
            MessagePull pull = new MessagePull();
            pull.configure(consumer);
            client.must(pull);
            client.next(MessageDispatch.class);
            client.must(pull);

            RemoveInfo close = consumer.createRemoveCommand();
            close.setLastDeliveredSequenceId(-1);
            client.must(close);
        }

        assertThat(rest()).containsExactly("a");
    }

    @Test
    void aReconnectReplacesTheStaleConnection() throws Exception {
        send("a");
        try (OpenWireClient stale = raw().logIn();
                OpenWireClient fresh = raw()) {
            first(stale, 1);

            fresh.must(stale.login());

            stale.awaitClose();
            assertThat(text(first(fresh, 1))).isEqualTo("a");
        }
    }

    /** A client that fails over during a redelivery delay keeps its copy of "a", and gets a second one. */
    @ParameterizedTest
    @CsvSource({"false, a* b*", "true, b*"})
    void aBatchWithASecondCopyIsNeitherCommittedNorBuried(boolean firstCopyCommitted, String left) throws Exception {
        send("a", "b");
        try (OpenWireClient client = raw().logIn()) {
            MessageDispatch a = first(client, 2);
            MessageDispatch b = client.next(MessageDispatch.class);
            MessageId second = a.getMessage().getMessageId();
            MessageId earlier = second.copy();
            earlier.setBrokerSequenceId(1);
            if (firstCopyCommitted) {
                MessageAck alone = new MessageAck(a, MessageAck.STANDARD_ACK_TYPE, 1);
                alone.setLastMessageId(earlier);
                assertThat(commit(client, 1, alone)).isEmpty();
            }
            MessageAck batch = new MessageAck(b, MessageAck.STANDARD_ACK_TYPE, firstCopyCommitted ? 2 : 3);
            batch.setFirstMessageId(firstCopyCommitted ? second : earlier);

            assertThat(commit(client, 2, batch)).contains("TransactionRolledBackException");

            batch.setTransactionId(null);
            batch.setAckType(MessageAck.POISON_ACK_TYPE);
            client.must(batch);
            client.must(client.login().createRemoveCommand());
        }
        assertThat(rest()).containsExactly(left.split(" "));
    }

    private static String commit(OpenWireClient client, int number, MessageAck ack) throws IOException {
        LocalTransactionId id = new LocalTransactionId(client.id(), number);
        ack.setTransactionId(id);
        client.send(client.step(id, TransactionInfo.BEGIN), ack);
        return client.ask(client.step(id, TransactionInfo.COMMIT_ONE_PHASE));
    }

    @Test
    void preparedBranchesOutliveTheConnectionAndOthersRollBack() throws Exception {
        send("prepared", "open");
        XATransactionId prepared;
        try (OpenWireClient client = raw().logIn()) {
            client.must(client.consumer(wireQueue(), 2));
            for (int i = 0; i < 2; i++) {
                MessageAck ack = new MessageAck(client.next(MessageDispatch.class), MessageAck.STANDARD_ACK_TYPE, 1);
                ack.setTransactionId(client.branch(i));
                ActiveMQMessage result = client.message(new ActiveMQQueue("results"), i + 1);
                result.setTransactionId(client.branch(i));
                client.send(client.step(client.branch(i), TransactionInfo.BEGIN), ack, result);
            }
            prepared = client.branch(0);
            client.must(client.step(prepared, TransactionInfo.PREPARE));
        }
        try (MessageConsumer consumer = session().createConsumer(queue);
                OpenWireClient client = raw().logIn()) {
            assertThat(show(next(consumer))).isEqualTo("open*");
            client.send(client.step(prepared, TransactionInfo.RECOVER));
            assertThat(client.next(DataArrayResponse.class).getData()).containsExactly(prepared);
            client.must(client.step(prepared, TransactionInfo.COMMIT_TWO_PHASE));
        }

        assertThat(rest()).isEmpty();
        MessageConsumer results = session("jms.prefetchPolicy.all=0", Session.AUTO_ACKNOWLEDGE)
                .createConsumer(new ActiveMQQueue("results"));
        assertThat(next(results).getBody(byte[].class)).hasSize(1);
        assertThat(results.receiveNoWait()).isNull();
    }

    @Test
    void aDeletedReplyQueueIsRetracted() throws Exception {
        Session asking = session();
        ActiveMQTempQueue replies = (ActiveMQTempQueue) asking.createTemporaryQueue();
        Message request = asking.createMessage();
        request.setJMSReplyTo(replies);
        asking.createProducer(queue).send(request);
        ActiveMQConnection service = (ActiveMQConnection) classic("");
        Session serving = service.createSession();
        next(serving.createConsumer(queue));
        assertThat(service.isDeleted(replies)).isFalse();

        replies.delete();

        assertThatThrownBy(() -> serving.createProducer(null).send(replies, serving.createMessage()))
                .isInstanceOf(InvalidDestinationException.class);
        assertThat(service.isDeleted(replies)).isTrue();
    }

    /** The replay has no acknowledgments, so another partition may coordinate it. */
    @Test
    void aCommittedBranchIsNotRepeatedByAReplayWhoseCallsArriveLate() throws Exception {
        for (int number = 0; number < 6; number++) {
            nameQueue();
            send("a");
            ActiveMQQueue source = wireQueue();
            nameQueue();
            try (OpenWireClient first = raw().logIn();
                    OpenWireClient again = raw()) {
                XATransactionId id = first.branch(number);
                ActiveMQMessage forwarded =
                        first.message(new ActiveMQTextMessage(), wireQueue(), new byte[] {0, 0, 0, 1, 'b'});
                forwarded.setTransactionId(id);
                first.must(first.consumer(source, 1));
                MessageAck ack = new MessageAck(first.next(MessageDispatch.class), MessageAck.STANDARD_ACK_TYPE, 1);
                ack.setTransactionId(id);
                first.send(first.step(id, TransactionInfo.BEGIN), ack, forwarded, first.step(id, TransactionInfo.END));
                first.must(first.step(id, TransactionInfo.PREPARE));
                first.must(first.step(id, TransactionInfo.COMMIT_TWO_PHASE));

                ConnectionInfo login = first.login();
                login.setFailoverReconnect(true);
                again.must(login);
                again.send(first.step(id, TransactionInfo.BEGIN), forwarded);
                again.must(first.step(id, TransactionInfo.END));
                again.ask(first.step(id, TransactionInfo.PREPARE));
                again.must(first.step(id, TransactionInfo.COMMIT_TWO_PHASE));
            }

            assertThat(rest()).containsExactly("b");
        }
    }

    /** The lost command may be an acknowledgment, unless the session has no consumer. */
    @ParameterizedTest
    @CsvSource({
        "true, true, true, a*",
        "true, false, true, a*",
        "true, true, false, a* sent",
        "false, true, true, a sent"
    })
    void aReplayedTransactionDoesNotCommitWithoutItsAcknowledgments(
            boolean consumes, boolean sends, boolean losesCommand, String left) throws Exception {
        send("a");
        try (OpenWireClient client = raw()) {
            ConnectionInfo login = client.login();
            login.setFailoverReconnect(true);
            client.must(login);
            if (consumes) {
                first(client, 1);
            }
            LocalTransactionId id = new LocalTransactionId(client.id(), 1);
            ActiveMQTextMessage sent = new ActiveMQTextMessage();
            client.message(sent, wireQueue(), new byte[0]).setTransactionId(id);
            sent.setText("sent");
            client.must(client.step(id, TransactionInfo.BEGIN));
            if (sends) {
                client.must(sent);
            }
            if (losesCommand) {
                client.loseCommand();
            }

            String failure = client.ask(client.step(id, TransactionInfo.COMMIT_ONE_PHASE));

            assertThat(failure.contains("TransactionRolledBackException")).isEqualTo(consumes && losesCommand);
            client.must(login.createRemoveCommand());
        }

        assertThat(rest()).containsExactly(left.split(" "));
    }
}
