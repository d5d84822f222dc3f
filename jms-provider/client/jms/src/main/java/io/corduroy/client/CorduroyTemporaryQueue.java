package io.corduroy.client;

import io.corduroy.client.spi.TemporaryOwner;
import io.corduroy.protocol.DestinationName;
import jakarta.jms.JMSException;
import jakarta.jms.TemporaryQueue;
import org.jspecify.annotations.Nullable;

/** A queue that lives as long as its connection. Only that connection can delete it. */
final class CorduroyTemporaryQueue extends CorduroyQueue implements TemporaryQueue {
    private static final long serialVersionUID = 1L;

    private final transient @Nullable TemporaryOwner connection; // null if received or resolved by name

    CorduroyTemporaryQueue(DestinationName name, @Nullable TemporaryOwner connection) {
        super(name);
        this.connection = connection;
    }

    @Override
    public void delete() throws JMSException {
        if (connection == null) {
            throw new jakarta.jms.IllegalStateException("cannot delete " + destinationName()
                    + " through this reference; use the object that createTemporaryQueue returned");
        }
        connection.deleteTemporary(destinationName());
    }
}
