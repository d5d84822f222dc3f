package io.corduroy.contender;

import io.corduroy.load.Letter;
import io.corduroy.load.Provider;
import jakarta.jms.BytesMessage;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Reports the messages that a container delivers. */
record ArrivalListener(Provider.Arrivals arrivals) implements MessageListener {

    @Override
    public void onMessage(Message message) {
        try {
            byte[] header = new byte[Letter.HEADER_BYTES];
            ((BytesMessage) message).readBytes(header);
            arrivals.arrived(Letter.of(header), message.getJMSRedelivered());
        } catch (JMSException e) {
            arrivals.failed(e);
        }
    }
}
