package io.corduroy.model;

import io.corduroy.model.History.Mode;
import jakarta.jms.BytesMessage;
import jakarta.jms.CompletionListener;
import jakarta.jms.DeliveryMode;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import jakarta.jms.TransactionRolledBackException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Semaphore;
import javax.transaction.xa.XAException;

/** A producing session. Long batches outside a transaction are sent asynchronously, to fill the send window. */
final class Sender implements CompletionListener {
    private static final int SYNCHRONOUS_COUNT = 16;

    private final Driver driver;
    private final boolean transacted;
    private final Work work;
    private final MessageProducer producer;
    private final Semaphore completed = new Semaphore(0);

    Sender(Driver driver, Mode mode) throws JMSException, InterruptedException {
        this.driver = driver;
        transacted = mode != Mode.AUTO;
        work = new Work(driver.connect(mode, null), mode, driver.provider.individualMode(driver.history));
        producer = work.session.createProducer(null);
    }

    /** A crash loses a transaction's non-persistent sends, and so may roll it back. */
    void send(List<Sent> messages, boolean commit) throws JMSException, XAException, InterruptedException {
        try {
            if (commit || transacted) {
                sendAndEnd(messages, commit);
            }
        } catch (TransactionRolledBackException | XAException e) {
            if ((e instanceof XAException xa && !Work.isRollback(xa)) || !driver.isDisrupted()) {
                throw e;
            }
            driver.trace.add("the provider rolled these sends back");
            driver.model.withdraw(messages);
            work.forget();
        }
    }

    private void sendAndEnd(List<Sent> messages, boolean commit)
            throws JMSException, XAException, InterruptedException {
        boolean async = !transacted
                && messages.size() > SYNCHRONOUS_COUNT
                && driver.provider.sendsAsynchronously(driver.options);
        long[] sentAtMs = new long[messages.size()];
        int pending = 0;
        work.begin();
        for (int i = 0; i < sentAtMs.length; i++) {
            sentAtMs[i] = System.currentTimeMillis();
            if (!transacted) {
                driver.model.send(messages.get(i), sentAtMs[i], false);
            }
            try {
                send(messages.get(i), async);
                pending += async ? 1 : 0;
            } catch (TransactionRolledBackException e) { // a send to a composite is a transaction of its own
                if (transacted || !driver.isDisrupted()) {
                    throw e;
                }
                driver.model.withdraw(List.of(messages.get(i)));
            }
            driver.trace.touch();
        }
        completed.acquire(pending);
        if (messages.size() % 2 == 0) {
            work.prepare();
        }
        if (!commit) {
            work.rollBack();
        } else if (transacted) {
            for (int i = 0; i < sentAtMs.length; i++) {
                driver.model.send(messages.get(i), sentAtMs[i], true);
            }
            work.commit();
        }
    }

    private void send(Sent sent, boolean async) throws JMSException {
        BytesMessage message = work.session.createBytesMessage();
        message.writeBytes(body(sent));
        message.setIntProperty("id", sent.id());
        message.setIntProperty("shade", sent.shade());
        if (sent.group() != null) {
            message.setStringProperty("JMSXGroupID", sent.group());
            message.setIntProperty("JMSXGroupSeq", sent.closesGroup() ? -1 : sent.id() + 1);
        }
        if (driver.history.traits().contains(History.Trait.DELAYS)) {
            producer.setDeliveryDelay(sent.delayMs());
        }
        Destination target = driver.names.target(work.session, sent.addresses());
        int deliveryMode = sent.persistent() ? DeliveryMode.PERSISTENT : DeliveryMode.NON_PERSISTENT;
        if (async) {
            producer.send(target, message, deliveryMode, sent.priority(), 0, this);
        } else {
            producer.send(target, message, deliveryMode, sent.priority(), 0);
        }
    }

    static byte[] body(Sent sent) {
        byte[] body = new byte[sent.bodyBytes()];
        new SplittableRandom(sent.id()).nextBytes(body);
        return body;
    }

    @Override
    public void onCompletion(Message message) {
        driver.trace.touch();
        completed.release();
    }

    @Override
    public void onException(Message message, Exception exception) {
        driver.fail(exception);
        completed.release();
    }
}
