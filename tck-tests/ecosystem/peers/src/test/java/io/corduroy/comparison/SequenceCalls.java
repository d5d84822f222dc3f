package io.corduroy.comparison;

import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import java.util.List;

/** Sequences of calls whose results docs/migration.md describes. */
final class SequenceCalls {
    private SequenceCalls() {}

    static List<Call> all() {
        return List.of(
                new Call("receive after closing a consumer without acknowledging [mode 2]", false, f -> {
                    abandonMessage(f);
                    return Outcomes.describe(
                            f.session().createConsumer(f.queue()).receive(f.waitMs));
                }),
                new Call("receive after the session has acknowledged a later message and closed [mode 2]", false, f -> {
                    abandonMessage(f);
                    MessageConsumer later = f.session().createConsumer(f.topic());
                    f.provider.producer.send(f.topic(), f.message());
                    later.receive().acknowledge();
                    f.session().close();
                    return Outcomes.describe(f.closing(f.provider.session.createConsumer(f.queue()))
                            .receive(f.waitMs));
                }));
    }

    /** Does what the user of a pooled session does when it fails: the pool closes the consumer and keeps the session. */
    private static void abandonMessage(Fixture f) throws JMSException {
        f.mode = Session.CLIENT_ACKNOWLEDGE;
        try (MessageConsumer consumer = f.session().createConsumer(f.filledQueue())) {
            consumer.receive();
        }
    }
}
