package io.corduroy.endurance;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.corduroy.client.CorduroyXAConnectionFactory;
import jakarta.jms.BytesMessage;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import jakarta.jms.XAConnection;
import jakarta.jms.XASession;
import java.util.List;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

/**
 * Fills the segments of all logs, in XA transactions across log partitions. It also leaves a few messages unconsumed
 * until the end, which must not keep their segments on the disk.
 */
final class BulkApplication implements Application {
    private static final int BODY_BYTES = 160 << 10;
    private static final int ROUNDS_PER_FORGOTTEN_BATCH = 100;

    private final Ledger ledger;
    private final XAConnection connection;
    private final Session session;

    private record Branch(int number) implements Xid {
        @Override
        public int getFormatId() {
            return 1;
        }

        @Override
        public byte[] getGlobalTransactionId() {
            return Integer.toString(number).getBytes(UTF_8);
        }

        @Override
        public byte[] getBranchQualifier() {
            return new byte[1];
        }
    }

    BulkApplication(SecuredCluster cluster, Ledger ledger) throws JMSException {
        this.ledger = ledger;
        connection = new CorduroyXAConnectionFactory(cluster.url())
                .createXAConnection(SecuredCluster.USER, SecuredCluster.PASSWORD);
        session = connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
        connection.start();
    }

    @Override
    public String name() {
        return "bulk";
    }

    @Override
    public void round(int number) throws Exception {
        List<Queue> queues = List.of(
                session.createQueue(SCRATCH + "left" + number), session.createQueue(SCRATCH + "right" + number));
        BytesMessage message = session.createBytesMessage();
        message.writeBytes(new byte[BODY_BYTES]);
        try (XASession xa = connection.createXASession()) {
            Xid branch = new Branch(number);
            xa.getXAResource().start(branch, XAResource.TMNOFLAGS);
            for (Queue queue : queues) {
                xa.createProducer(queue).send(message);
            }
            xa.getXAResource().end(branch, XAResource.TMSUCCESS);
            xa.getXAResource().prepare(branch);
            xa.getXAResource().commit(branch, false);
        }
        try (MessageProducer producer = session.createProducer(null)) {
            if (number % ROUNDS_PER_FORGOTTEN_BATCH == 0) {
                ledger.send(name(), bodies -> {
                    for (String body : bodies) {
                        producer.send(session.createQueue(name()), session.createTextMessage(body));
                    }
                });
            }
            producer.send(queues.get(0), message, DeliveryMode.NON_PERSISTENT, Message.DEFAULT_PRIORITY, 1_000);
        }
    }

    @Override
    public void catchUp() throws JMSException {
        try (MessageConsumer consumer = session.createConsumer(session.createQueue(name()))) {
            while (consumer.receive(500) instanceof TextMessage message) {
                ledger.received(message.getText());
            }
        }
    }

    @Override
    public void close() throws JMSException {
        connection.close();
    }
}
