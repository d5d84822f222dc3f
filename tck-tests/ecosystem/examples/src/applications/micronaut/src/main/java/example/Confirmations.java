package example;

import io.micronaut.jms.annotations.JMSListener;
import io.micronaut.jms.annotations.Queue;
import io.micronaut.messaging.annotation.MessageBody;
import io.micronaut.messaging.annotation.MessageHeader;
import jakarta.jms.Session;

/** Confirms orders. Micronaut commits when the method returns, and rolls back when it throws. */
@JMSListener("corduroy")
public class Confirmations {

    private final Sender sender;

    Confirmations(Sender sender) {
        this.sender = sender;
    }

    /** Fails once, so that the broker redelivers the order. The send is not part of the transaction, so it comes last. */
    @Queue(value = "micronaut.orders", transacted = true, acknowledgeMode = Session.SESSION_TRANSACTED)
    public void confirm(@MessageBody String order, @MessageHeader("JMSXDeliveryCount") int delivery) {
        if (delivery == 1) {
            throw new IllegalStateException("the first delivery fails on purpose");
        }
        sender.confirm("confirmed " + order + " on delivery " + delivery);
    }
}
