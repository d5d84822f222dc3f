package io.corduroy.openwire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.harness.Await;
import io.corduroy.harness.OpenWireClient;
import jakarta.jms.Connection;
import jakarta.jms.DeliveryMode;
import jakarta.jms.Destination;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.TemporaryQueue;
import java.io.IOException;
import java.util.List;
import org.apache.activemq.ActiveMQConnection;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.activemq.advisory.AdvisorySupport;
import org.apache.activemq.command.ActiveMQTempQueue;
import org.apache.activemq.command.ConnectionId;
import org.apache.activemq.command.ConnectionInfo;
import org.apache.activemq.command.ConsumerInfo;
import org.apache.activemq.command.KeepAliveInfo;
import org.apache.activemq.command.MessageDispatch;
import org.apache.activemq.transport.failover.FailoverTransport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Quick cases from the long comparisons with Classic. */
@Tag("slow")
class AsOnClassicTest extends ListenerFixture {
    @Test
    void theConnectionsOfAProcessKnowEachOthersTemporaries() throws Exception {
        var factory = new ActiveMQConnectionFactory(url(""));
        var earlier = (ActiveMQConnection) started(factory.createConnection());
        Connection owner = started(factory.createConnection());
        var temporary = (ActiveMQTempQueue) owner.createSession().createTemporaryQueue();
        var later = (ActiveMQConnection) started(factory.createConnection());

        Await.until("both know it", () -> !earlier.isDeleted(temporary) && !later.isDeleted(temporary));
        assertThat(((ActiveMQConnection) classic("")).isDeleted(temporary)).isTrue();
        owner.close();
        Await.until("both know that it is gone", () -> earlier.isDeleted(temporary) && later.isDeleted(temporary));
    }

    @Test
    void aPoolRepliesOnAnotherConnectionThanItReceivesOn() throws Exception {
        var pool = new ActiveMQConnectionFactory(url(""));
        var earlier = (ActiveMQConnection) started(pool.createConnection());
        Session caller = session();
        var replies = (ActiveMQTempQueue) caller.createTemporaryQueue();
        Message request = caller.createMessage();
        request.setJMSReplyTo(replies);
        caller.createProducer(queue).send(request);

        next(started(pool.createConnection()).createSession().createConsumer(queue));

        assertThat(earlier.isDeleted(replies)).isFalse();
        assertThat(((ActiveMQConnection) started(pool.createConnection())).isDeleted(replies))
                .isFalse();
        Session replying = earlier.createSession();
        replying.createProducer(null).send(replies, replying.createTextMessage("a"));
        assertThat(show(next(caller.createConsumer(replies)))).isEqualTo("a");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTransactionCommitsWithoutItsReplyToACallerThatHasLeft(boolean hasRepliedBefore) throws Exception {
        Session caller = session();
        TemporaryQueue replies = caller.createTemporaryQueue();
        Message request = caller.createMessage();
        request.setJMSReplyTo(replies);
        caller.createProducer(queue).send(request);
        Session service = session("", Session.SESSION_TRANSACTED);
        MessageProducer replying = service.createProducer(replies);
        if (hasRepliedBefore) {
            replying.send(service.createMessage());
            service.commit();
        }
        next(service.createConsumer(queue));
        replies.delete();

        replying.send(service.createMessage());
        service.commit();

        service.close();
        assertThat(rest()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTrackedNonPersistentMessageIsStoredOnce(boolean temporary) throws Exception {
        Session reading = session();
        Destination to = temporary ? reading.createTemporaryQueue() : queue;
        MessageConsumer consumer = reading.createConsumer(to);
        var writer = (ActiveMQConnection) started(
                new ActiveMQConnectionFactory("failover:(" + url("") + ")?trackMessages=true").createConnection());
        Session writing = writer.createSession();
        MessageProducer producer = writing.createProducer(to);
        producer.setDeliveryMode(DeliveryMode.NON_PERSISTENT);
        producer.send(writing.createTextMessage("a"));
        assertThat(show(next(consumer))).isEqualTo("a");

        writer.getTransport().narrow(FailoverTransport.class).handleTransportFailure(new IOException("cut"));
        producer.send(writing.createTextMessage("b"));

        assertThat(show(next(consumer))).isEqualTo("b");
    }

    @Test
    void aRequestWaitsUntilThePoolHasReadItsReplyDestination() throws Exception {
        try (OpenWireClient inbound = raw();
                OpenWireClient outbound = raw()) {
            for (OpenWireClient client : List.of(inbound, outbound)) {
                ConnectionInfo login = client.login();
                login.setConnectionId(new ConnectionId("ID:pool-" + (client == inbound ? 1 : 2)));
                client.must(login);
                ConsumerInfo watcher = client.consumer(AdvisorySupport.TEMP_DESTINATION_COMPOSITE_ADVISORY_TOPIC, 10);
                watcher.getConsumerId().setSessionId(-1);
                client.must(watcher);
            }
            inbound.must(inbound.consumer(wireQueue(), 10));
            Session caller = session();
            Message request = caller.createTextMessage("a");
            request.setJMSReplyTo(caller.createTemporaryQueue());

            caller.createProducer(queue).send(request);
            send("b");

            assertThat(outbound.next(KeepAliveInfo.class).isResponseRequired()).isTrue();
            assertThat(outbound.take(MessageDispatch.class)).hasSize(1);
            outbound.send(new KeepAliveInfo());
            inbound.next(MessageDispatch.class); // the announcement
            for (String text : List.of("a", "b")) {
                assertThat(show((Message) inbound.next(MessageDispatch.class).getMessage()))
                        .isEqualTo(text);
            }
        }
    }

    @Test
    void aSelectorsFinalLineBreakEndsItsComment() throws Exception {
        send("a");

        assertThat(show(next(session().createConsumer(queue, "JMSPriority = 4 -- usual\n"))))
                .isEqualTo("a");
    }

    @Test
    void withoutAuthenticationAMessageKeepsTheApplicationsUser() throws Exception {
        Session session = session();
        MessageConsumer consumer = session.createConsumer(queue);
        for (Object user : List.of("clerk", 7)) {
            Message message = session.createMessage();
            message.setObjectProperty("JMSXUserID", user);

            session.createProducer(queue).send(message);

            assertThat(next(consumer).getObjectProperty("JMSXUserID")).isEqualTo(user);
        }
    }

    @Test
    void aProducerReachesAnotherConnectionsTemporaryWithoutAReplyHeader() throws Exception {
        Session owner = session();
        Session other = session();
        for (Destination temporary : List.<Destination>of(owner.createTemporaryQueue(), owner.createTemporaryTopic())) {
            MessageConsumer consumer = owner.createConsumer(temporary);

            other.createProducer(temporary).send(other.createTextMessage("a"));

            assertThat(show(next(consumer))).isEqualTo("a");
        }
    }

    @Test
    void aProducerDoesNotReviveADeletedTemporary() throws Exception {
        TemporaryQueue deleted = session().createTemporaryQueue();
        deleted.delete();
        deleted.delete(); // Classic accepts a repeat
        Session other = session();
        MessageProducer producer = other.createProducer(deleted);

        assertThatThrownBy(() -> producer.send(other.createMessage())).isInstanceOf(InvalidDestinationException.class);
    }
}
