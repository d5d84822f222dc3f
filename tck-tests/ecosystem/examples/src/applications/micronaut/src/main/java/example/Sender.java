package example;

import io.micronaut.jms.annotations.JMSProducer;
import io.micronaut.jms.annotations.Queue;
import io.micronaut.messaging.annotation.MessageBody;

/** Micronaut implements these sends. */
@JMSProducer("corduroy")
public interface Sender {

    @Queue("micronaut.orders")
    void order(@MessageBody String order);

    @Queue("micronaut.confirmations")
    void confirm(@MessageBody String confirmation);
}
