package io.corduroy.model;

import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.util.List;

/** Another product's client on some broker. */
interface ForeignClient extends Provider {
    /** The options that concern delivery, from the client's source. */
    List<Options.Group> optionGroups();

    Connection connect(Options options) throws JMSException;

    /** Rises with each dispatch to a consumer; 0 if the client does not acknowledge ranges. */
    default long dispatchOrder(Message message) {
        return 0;
    }

    /** Whether the client never calls two listeners of a session at once. */
    default boolean serializesListeners() {
        return true;
    }

    @Override
    default Options options(History history) {
        return Options.draw(history.seed(), optionGroups()).withoutEffects();
    }
}
