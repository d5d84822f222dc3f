import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Enumeration;
import javax.jms.*;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.apache.activemq.ActiveMQConnection;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.activemq.ActiveMQXAConnectionFactory;
import org.apache.activemq.command.ActiveMQQueue;
import org.apache.activemq.command.ActiveMQTopic;
import org.apache.activemq.command.XATransactionId;

/** Sends through the first URL, receives through the second, and prints what it sees. A star marks a redelivery. */
public final class OldApplication {
    private static final int WAIT_MS = 60_000;
    private static final String TEXT = "\u00e7orduroy \u2260 silk \ud83e\uddf5";

    private final ActiveMQConnection sending;
    private final ActiveMQConnection receiving;
    private final Session out;
    private final Session in;
    private final MessageProducer producer;

    private OldApplication(String first, String second) throws JMSException {
        sending = connect(first, "sender");
        receiving = connect(second, "receiver");
        out = sending.createSession(false, Session.AUTO_ACKNOWLEDGE);
        in = receiving.createSession(false, Session.AUTO_ACKNOWLEDGE);
        producer = out.createProducer(null);
    }

    public static void main(String[] urls) {
        try {
            new OldApplication(urls[0], urls[1]).run(urls[0], urls[1]);
            System.exit(0);
        } catch (Exception e) {
            e.printStackTrace();
            System.exit(1);
        }
    }

    private void run(String first, String second) throws Exception {
        String client = sending.getMetaData().getProviderVersion().replaceFirst("\\.\\d+$", "");
        print("versions", System.getProperty("java.specification.version"), client);
        bodies("bodies");
        sending.setUseCompression(true);
        bodies("compressed bodies");
        browseSelectAndRecover();
        rollBackUntilDead();
        pull();
        topics();
        requestAndReply();
        prepareAndCommit(first, second);
        errors(second);
        send(new ActiveMQQueue("to-newer-client"), "a", "b");
        sending.close();
        receiving.close();
    }

    private void bodies(String label) throws JMSException {
        Queue queue = new ActiveMQQueue("bodies");
        BytesMessage bytes = out.createBytesMessage();
        bytes.writeLong(42);
        MapMessage map = out.createMapMessage();
        map.setInt("count", 7);
        StreamMessage stream = out.createStreamMessage();
        stream.writeDouble(2.5);
        Message object = out.createObjectMessage(new ArrayList<>(Arrays.asList("a", "b")));
        for (Message message : Arrays.asList(out.createTextMessage(TEXT), bytes, map, stream, object)) {
            producer.send(queue, message);
        }
        MessageConsumer consumer = in.createConsumer(queue);
        print(
                label,
                next(consumer).equals(TEXT),
                ((BytesMessage) consumer.receive(WAIT_MS)).readLong(),
                ((MapMessage) consumer.receive(WAIT_MS)).getInt("count"),
                ((StreamMessage) consumer.receive(WAIT_MS)).readDouble(),
                ((ObjectMessage) consumer.receive(WAIT_MS)).getObject());
        consumer.close();
    }

    private void browseSelectAndRecover() throws JMSException {
        Queue queue = send(new ActiveMQQueue("letters"), "a", "b", "c");
        Enumeration<?> browsed = in.createBrowser(queue).getEnumeration();
        print("browsed", Collections.list(browsed).size());
        print("selected", next(in.createConsumer(queue, "letter = 'b'")));
        Session session = receiving.createSession(false, Session.CLIENT_ACKNOWLEDGE);
        MessageConsumer consumer = session.createConsumer(queue);
        String before = next(consumer);
        session.recover();
        print("recovered", before, next(consumer), next(consumer));
    }

    private void rollBackUntilDead() throws JMSException {
        Queue queue = send(new ActiveMQQueue("poisoned"), "a", "b");
        Session session = receiving.createSession(true, Session.SESSION_TRANSACTED);
        MessageConsumer consumer = session.createConsumer(queue);
        Object[] seen = new Object[4];
        for (int i = 0; i < 3; i++) {
            seen[i] = next(consumer);
            session.rollback();
        }
        seen[3] = next(consumer);
        session.commit();
        print("rolled back", seen);
    }

    private void pull() throws JMSException {
        send(new ActiveMQQueue("pulled"), "a");
        MessageConsumer consumer = in.createConsumer(new ActiveMQQueue("pulled?consumer.prefetchSize=0"));
        print("pulled", next(consumer), show(consumer.receiveNoWait()));
    }

    private void topics() throws JMSException {
        Topic topic = new ActiveMQTopic("VirtualTopic.news");
        in.createDurableSubscriber(topic, "archive").close();
        MessageConsumer virtual = in.createConsumer(new ActiveMQQueue("Consumer.A.VirtualTopic.news"));
        send(topic, "a");
        print("durable", next(in.createDurableSubscriber(topic, "archive")));
        print("virtual topic", next(virtual));
    }

    private void requestAndReply() throws JMSException {
        Queue queue = new ActiveMQQueue("questions");
        Message question = out.createMessage();
        question.setJMSReplyTo(out.createTemporaryQueue());
        producer.send(queue, question);
        Destination replyTo = in.createConsumer(queue).receive(WAIT_MS).getJMSReplyTo();
        in.createProducer(replyTo).send(in.createTextMessage("answer"));
        print("reply", next(out.createConsumer(question.getJMSReplyTo())));
    }

    private void prepareAndCommit(String first, String second) throws Exception {
        Queue queue = new ActiveMQQueue("global");
        XATransactionId xid = new XATransactionId();
        xid.setGlobalTransactionId(new byte[] {1});
        xid.setBranchQualifier(new byte[] {2});
        XAConnection preparing = new ActiveMQXAConnectionFactory(first).createXAConnection();
        XASession session = preparing.createXASession();
        session.getXAResource().start(xid, XAResource.TMNOFLAGS);
        session.createProducer(queue).send(session.createTextMessage("a"));
        session.getXAResource().end(xid, XAResource.TMSUCCESS);
        session.getXAResource().prepare(xid);
        preparing.close();

        XAConnection recovering = new ActiveMQXAConnectionFactory(second).createXAConnection();
        XAResource resource = recovering.createXASession().getXAResource();
        Xid[] found = resource.recover(XAResource.TMSTARTRSCAN);
        resource.commit(found[0], false);
        recovering.close();
        print("XA", found.length, next(in.createConsumer(queue)));
    }

    private void errors(String url) {
        try {
            connect(url, "sender");
        } catch (JMSException e) {
            print("client ID in use", e.getClass().getName());
        }
        try {
            in.unsubscribe("unknown");
        } catch (JMSException e) {
            print("unknown subscription", e.getClass().getName());
        }
    }

    private static ActiveMQConnection connect(String url, String clientId) throws JMSException {
        ActiveMQConnectionFactory factory = new ActiveMQConnectionFactory(url);
        factory.setTrustedPackages(Arrays.asList("java.lang", "java.util"));
        factory.getRedeliveryPolicy().setMaximumRedeliveries(2);
        Connection connection = factory.createConnection();
        connection.setClientID(clientId);
        connection.start();
        return (ActiveMQConnection) connection;
    }

    private <D extends Destination> D send(D destination, String... letters) throws JMSException {
        for (String letter : letters) {
            Message message = out.createTextMessage(letter);
            message.setStringProperty("letter", letter);
            producer.send(destination, message);
        }
        return destination;
    }

    private static String next(MessageConsumer consumer) throws JMSException {
        return show(consumer.receive(WAIT_MS));
    }

    private static String show(Message message) throws JMSException {
        return message == null ? "none" : ((TextMessage) message).getText() + (message.getJMSRedelivered() ? "*" : "");
    }

    private static void print(String label, Object... values) {
        StringBuilder line = new StringBuilder(label + ":");
        for (Object value : values) {
            line.append(' ').append(value);
        }
        System.out.println(line);
    }
}
