package io.corduroy.contender;

import io.corduroy.load.Letter;
import io.corduroy.load.Provider;
import java.io.Closeable;
import java.io.IOException;

/** A producer whose every send waits for its confirmation. */
record BlockingProducer(Send call, Closeable connection) implements Provider.LoadProducer {

    /** Returns when the message is confirmed. */
    interface Send {
        void of(Letter letter) throws IOException;
    }

    @Override
    public void send(Letter letter) throws IOException {
        call.of(letter);
    }

    @Override
    public void finish() {
        // Nothing is unconfirmed.
    }

    @Override
    public void close() throws IOException {
        connection.close();
    }
}
