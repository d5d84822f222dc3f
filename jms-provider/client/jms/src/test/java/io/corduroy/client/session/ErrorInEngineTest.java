package io.corduroy.client.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.client.CorduroyQueue;
import io.corduroy.client.link.ConnectionCore;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class ErrorInEngineTest {
    private static final String URL = "corduroy:embedded:?node.name=errors";
    private final Queue queue = new CorduroyQueue("orders");

    @Test
    void failsItsConnectionBeforeALaterCommitAndSparesTheOthers() throws Exception {
        try (Connection other = new CorduroyConnectionFactory(URL).createConnection();
                Connection connection = new CorduroyConnectionFactory(URL).createConnection()) {
            CompletableFuture<JMSException> told = new CompletableFuture<>();
            connection.setExceptionListener(told::complete);
            connection.start();
            MessageConsumer consumer = connection.createSession().createConsumer(queue);
            FutureTask<?> receiving = new FutureTask<>(consumer::receive);
            new Thread(receiving).start();
            Session session = connection.createSession(Session.SESSION_TRANSACTED);
            session.createProducer(queue).send(session.createMessage());
            ConnectionCore core = ((CorduroySession) session).core();

            core.post(engine -> {
                throw new StackOverflowError();
            });

            assertThatThrownBy(session::commit).isInstanceOf(JMSException.class);
            assertThat(told.get()).hasMessageContaining("StackOverflowError");
            assertThatThrownBy(receiving::get).hasCauseInstanceOf(JMSException.class);
            other.start();
            assertThat(other.createSession().createConsumer(queue).receiveNoWait())
                    .isNull();
        }
    }
}
