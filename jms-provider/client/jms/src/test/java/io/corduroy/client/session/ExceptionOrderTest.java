package io.corduroy.client.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyConnectionFactory;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;

class ExceptionOrderTest {
    private static final int EXCEPTIONS = 50;

    @Test
    void aSlowListenerGetsTheExceptionsInOrder() throws Exception {
        BlockingQueue<String> received = new LinkedBlockingQueue<>();
        CompletableFuture<Boolean> allReported = new CompletableFuture<>();
        try (Connection connection =
                new CorduroyConnectionFactory("corduroy:embedded:?node.name=exceptions").createConnection()) {
            connection.setExceptionListener(exception -> {
                allReported.join();
                received.add(String.valueOf(exception.getMessage()));
            });

            for (int i = 0; i < EXCEPTIONS; i++) {
                ((CorduroyConnection) connection).exceptions.report(new JMSException("number " + i));
            }
            allReported.complete(true);

            for (int i = 0; i < EXCEPTIONS; i++) {
                assertThat(received.take()).isEqualTo("number " + i);
            }
        }
    }
}
