package io.corduroy.openwire;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.corduroy.harness.Await;
import io.corduroy.harness.OpenWireClient;
import io.corduroy.harness.Sizes;
import jakarta.jms.DeliveryMode;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.TemporaryQueue;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.activemq.command.ConnectionInfo;
import org.apache.activemq.command.RemoveInfo;
import org.apache.activemq.command.SessionId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Bad input harms only its own connection. {@code -Dseeds} and {@code -Dfirst} choose the random sequences. */
@Tag("slow")
class BadInputTest extends ListenerFixture {
    private final List<String> log = new CopyOnWriteArrayList<>();
    private final Logger logger = (Logger) LoggerFactory.getLogger("io.corduroy");
    private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            log.add(event.getLevel() + " " + event.getFormattedMessage());
        }
    };

    @BeforeEach
    void listenToTheLog() {
        replaceBroker(); // a listener logs only a few warnings in a minute
        log.clear();
        appender.start();
        logger.addAppender(appender);
    }

    @AfterEach
    void stopListening() {
        logger.detachAppender(appender);
    }

    private void assertRefused(OpenWireClient client, String reason) throws IOException {
        assertThat(client.awaitClose()).contains(reason);
        assertThat(log).anyMatch(line -> line.contains("connection refused") && line.contains(reason));
    }

    @ParameterizedTest
    @ValueSource(ints = {Session.AUTO_ACKNOWLEDGE, Session.SESSION_TRANSACTED})
    void aDroppedReplyIsLogged(int mode) throws Exception {
        TemporaryQueue replies = session().createTemporaryQueue();
        String name = replies.getQueueName();
        Session service = session("jms.watchTopicAdvisories=false", mode);
        MessageProducer replying = service.createProducer(replies);
        replying.setDeliveryMode(DeliveryMode.NON_PERSISTENT);
        replies.delete();

        replying.send(service.createMessage());
        if (service.getTransacted()) {
            service.commit();
        }

        Await.until(
                "the warning names the destination",
                () -> log.stream()
                        .anyMatch(line -> line.startsWith("WARN a reply was dropped") && line.contains(name)));
    }

    @Test
    void onlyItsConnectionClosesAndTheReasonIsLogged() throws Exception {
        MessageConsumer bystander = session().createConsumer(queue);
        try (OpenWireClient early = raw();
                OpenWireClient garbled = raw().logIn();
                OpenWireClient largeLogin = raw();
                OpenWireClient large = raw().logIn()) {
            early.send(early.message(wireQueue(), 1), early.login(), early.message(wireQueue(), 1));
            garbled.write(new byte[] {0, 0, 0, 3, 5, -1, -1});
            largeLogin.write(ByteBuffer.allocate(8).putInt(50_000).array());
            large.write(ByteBuffer.allocate(8).putInt(Integer.MAX_VALUE).array());

            assertRefused(early, "Send came before the login");
            assertRefused(garbled, "malformed OpenWire frame");
            assertRefused(largeLogin, "50000");
            assertRefused(large, "2147483647");
        }
        send("a");
        assertThat(show(next(bystander))).isEqualTo("a");
    }

    @Test
    void commandsInAnyOrderCauseNoFaultAndLeaveNothingCharged() throws Exception {
        long first = Long.getLong("first", 0);
        for (long seed = first; seed < first + Long.getLong("seeds", Sizes.of(10, 300)); seed++) {
            try (OpenWireClient client = raw()) {
                ConnectionInfo login = client.login();
                login.setFaultTolerant(seed % 3 == 0);
                client.must(login);
                RandomCommands commands = new RandomCommands(seed, client);
                for (int i = 0; i < 300; i++) {
                    if (i % 10 == 0) { // its response follows the earlier calls
                        assertThat(client.ask(new RemoveInfo(new SessionId(client.id(), 9))))
                                .as("-Dfirst=" + seed)
                                .isEmpty();
                    }
                    client.send(commands.next());
                }
                if (seed % 2 == 0) {
                    assertThat(client.ask(login.createRemoveCommand()))
                            .as("-Dfirst=" + seed)
                            .isEmpty();
                }
            }
            Await.until("nothing is charged; -Dfirst=" + seed, WAIT_MS, () -> gateway.chargedBytes() == 0);
            assertThat(log).as("-Dfirst=" + seed).noneMatch(line -> line.startsWith("ERROR"));
        }
    }
}
