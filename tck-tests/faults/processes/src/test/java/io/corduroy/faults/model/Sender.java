package io.corduroy.faults.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.jms.CompletionListener;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.ResourceAllocationException;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;

/** The sends of a history: valid ones, which the model counts, and failing ones, which must not affect the others. */
final class Sender {
    private final Session session;
    private final MessageProducer producer;
    private final Operator operator;
    private final Model model;
    private final Faults faults;
    private final SplittableRandom random;
    private final List<String> expectedCallbacks = new ArrayList<>();
    private final List<String> callbacks = new CopyOnWriteArrayList<>();
    private int count;

    Sender(Session session, Operator operator, Model model, Faults faults, SplittableRandom random)
            throws JMSException {
        this.session = session;
        this.producer = session.createProducer(null);
        this.operator = operator;
        this.model = model;
        this.faults = faults;
        this.random = random;
    }

    private Queue output() {
        return operator.outputs.get(random.nextInt(operator.outputs.size()));
    }

    void send(boolean transacted) throws Exception {
        int number = count++;
        Message message = Operator.message(session, number, random.nextInt(12) == 0);
        Queue queue = output();
        int mode = random.nextInt(4) == 0 ? DeliveryMode.NON_PERSISTENT : DeliveryMode.PERSISTENT;
        boolean async = random.nextInt(3) == 0;
        Optional<JMSException> failure = async
                ? faults.attempt(
                        "send async " + number, () -> producer.send(queue, message, mode, 4, 0, listener(number)))
                : faults.attempt("send " + number, () -> producer.send(queue, message, mode, 4, 0));
        if (failure.isEmpty()) {
            model.onSent(number, transacted);
            if (async) {
                expectedCallbacks.add("completed " + number);
            }
        } else if (!async
                && !transacted
                && !String.valueOf(failure.get().getMessage()).contains("not sent")) {
            model.onPerhapsSent(number);
        }
    }

    private CompletionListener listener(int number) {
        Runnable ending = faults.callbackEnding();
        return new CompletionListener() {
            @Override
            public void onCompletion(Message message) {
                callbacks.add((!faults.isInCall() && Thread.currentThread().isInterrupted()
                                ? "inherited an interrupt "
                                : "completed ")
                        + number);
                ending.run();
            }

            @Override
            public void onException(Message message, Exception e) {
                callbacks.add("failed " + number + ": " + e);
            }
        };
    }

    /** A send that application code breaks off, or that cannot be encoded. */
    void sendBroken() throws Exception {
        TextMessage text = session.createTextMessage("broken");
        text.setIntProperty("number", -1);
        int kind = random.nextInt(5);
        if (kind == 4) {
            text.setStringProperty("JMSXGroupID", "g".repeat(70_000));
        }
        Message message = switch (kind) {
            case 0 -> Faults.throwingIn("setJMSMessageID", text);
            case 1 -> Faults.throwingIn("setJMSPriority", text);
            case 2 -> Faults.throwingIn("getText", text);
            case 3 -> withFailingStream();
            default -> text;
        };
        Queue queue = output();
        faults.complete(
                "send broken " + kind,
                () -> assertThatThrownBy(() -> producer.send(queue, message))
                        .isInstanceOfAny(Faults.Injected.class, JMSException.class));
    }

    private Message withFailingStream() throws JMSException {
        Message message = Operator.message(session, -1, false);
        message.setObjectProperty("JMS_CORDUROY_InputStream", new ByteArrayInputStream(new byte[270_000]) {
            @Override
            public synchronized int read(byte[] into, int offset, int length) {
                if (available() == 0) {
                    throw new Faults.Injected();
                }
                return super.read(into, offset, length);
            }
        });
        return message;
    }

    /** Returns whether the call returned, so that the rejection is still to come. */
    boolean sendRejected() throws Exception {
        Message message = session.createMessage();
        try {
            return faults.attempt(
                            "send rejected",
                            () -> producer.send(operator.full, message, DeliveryMode.NON_PERSISTENT, 4, 0))
                    .isEmpty();
        } catch (ResourceAllocationException e) {
            return false;
        }
    }

    void checkCallbacks() {
        assertThat(callbacks).as("completion listener calls").isEqualTo(expectedCallbacks);
    }
}
