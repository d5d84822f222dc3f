package io.corduroy.dropin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Await;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.server.EmbeddedBroker;
import io.corduroy.server.login.PasswordHash;
import io.corduroy.server.login.Users;
import io.corduroy.transport.LocalPorts;
import jakarta.jms.JMSContext;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.messaging.Message;
import org.springframework.messaging.simp.SimpMessagingTemplate;
import org.springframework.messaging.simp.stomp.StompBrokerRelayMessageHandler;
import org.springframework.messaging.simp.stomp.StompCommand;
import org.springframework.messaging.simp.stomp.StompHeaderAccessor;
import org.springframework.messaging.support.ExecutorSubscribableChannel;
import org.springframework.messaging.support.MessageBuilder;

/** The relay behind {@code enableStompBrokerRelay}, with channels in place of a browser's WebSocket. */
@Tag("full")
class SpringStompRelayTest {
    private static final String USER = "shop";
    private static final String PASSWORD = "a:\\n\\\\c";

    private final BlockingQueue<Message<?>> toBrowser = new LinkedBlockingQueue<>();
    private final ExecutorSubscribableChannel fromBrowser = new ExecutorSubscribableChannel();
    private final ExecutorSubscribableChannel fromApplication = new ExecutorSubscribableChannel();
    private final StompBrokerRelayMessageHandler relay = new StompBrokerRelayMessageHandler(
            fromBrowser, (message, timeout) -> toBrowser.add(message), fromApplication, List.of("/queue/", "/topic/"));
    private Map<String, String> settings;
    private EmbeddedBroker broker;
    private String sessionId = "browser";

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        Path users = directory.resolve("users");
        Users.none()
                .with(USER, PasswordHash.of(PASSWORD, 1_000, new SecureRandom()))
                .write(users);
        int port = LocalPorts.reserve();
        settings = Map.of(
                "stomp.address",
                "127.0.0.1:" + port,
                "login.users",
                users.toString(),
                "destinations.defaults.delete-after-idle",
                "200ms",
                "log.tail-cache",
                "1MiB",
                "log.max-pending",
                "1MiB");
        broker = EmbeddedBroker.onDirectory(directory.resolve("data"), settings);
        relay.setRelayHost("127.0.0.1");
        relay.setRelayPort(port);
        relay.setSystemLogin(USER);
        relay.setSystemPasscode(PASSWORD);
        relay.setClientLogin(USER);
        relay.setClientPasscode(PASSWORD);
        relay.start();
    }

    @AfterEach
    void stop() {
        relay.stop();
        broker.close();
    }

    @Test
    void aBrowserTalksWithAJmsService() throws Exception {
        connectAndSubscribe();
        write(StompCommand.SEND, "order", Map.of("destination", "/queue/orders"));
        try (JMSContext jms = new CorduroyConnectionFactory(broker.url()).createContext(USER, PASSWORD)) {
            assertThat(jms.createConsumer(jms.createQueue("orders")).receiveBody(byte[].class))
                    .asString(UTF_8)
                    .isEqualTo("order");
            jms.createProducer().send(jms.createTopic("news"), "shipped");
        }
        assertThat(next(StompCommand.MESSAGE)).isEqualTo("shipped");
        write(StompCommand.DISCONNECT, "", Map.of("receipt", "2"));
        next(StompCommand.RECEIPT);
    }

    @Test
    void theApplicationBroadcastsAgainAfterARestart() throws Exception {
        connectAndSubscribe();
        broker.close();
        next(StompCommand.ERROR);
        Await.until("the relay has noticed", () -> !relay.isBrokerAvailable() && relay.getConnectionCount() == 1);
        broker = EmbeddedBroker.inMemory(settings);
        toBrowser.clear();

        connectAndSubscribe();
        new SimpMessagingTemplate(fromApplication).convertAndSend("/topic/news", "back".getBytes(UTF_8));
        assertThat(next(StompCommand.MESSAGE)).isEqualTo("back");
    }

    /** The application's one connection has sent to all of these queues, and stays open. */
    @Test
    @Timeout(900)
    void endedSessionsLeaveNoQueueAndALevelHeap() throws Exception {
        Await.until("the relay is connected", relay::isBrokerAvailable);
        List<Long> heapKib = new ArrayList<>();

        try (AdminConnection admin =
                (AdminConnection) new CorduroyConnectionFactory(broker.url()).createConnection(USER, PASSWORD)) {
            for (int ended = 100; ended <= 20_000; ended += 100) {
                receiveOneReplyEach(IntStream.range(ended - 100, ended)
                        .mapToObj(n -> "s" + n)
                        .toList());
                if (ended % 2_000 == 0) {
                    Await.until(
                            "no queue is left",
                            () -> admin.administer(AdminVerb.QUEUE_LIST, Map.of())
                                    .isEmpty());
                    System.gc();
                    heapKib.add(ManagementFactory.getMemoryMXBean()
                                    .getHeapMemoryUsage()
                                    .getUsed()
                            >> 10);
                }
            }
        }

        System.out.println("heap in KiB after each 2,000 sessions: " + heapKib);
        // The first 10,000 fill the log's caches and the table of producers, which is swept in cycles, so this compares
        // peaks.
        assertThat(Collections.max(heapKib.subList(7, 10)))
                .as("heap of %s", heapKib)
                .isLessThan(Collections.max(heapKib.subList(0, 7)) + 2_048);
    }

    private void receiveOneReplyEach(List<String> sessions) throws InterruptedException {
        exchange(
                sessions,
                StompCommand.CONNECTED,
                () -> write(StompCommand.CONNECT, "", Map.of("accept-version", "1.2")));
        exchange(sessions, StompCommand.MESSAGE, () -> {
            String queue = "/queue/replies-user" + sessionId;
            write(StompCommand.SUBSCRIBE, "", Map.of("id", "sub-0", "destination", queue));
            new SimpMessagingTemplate(fromApplication).convertAndSend(queue, sessionId.getBytes(UTF_8));
        });
        exchange(sessions, StompCommand.RECEIPT, () -> write(StompCommand.DISCONNECT, "", Map.of("receipt", "1")));
    }

    /** Makes a request in each session, and then waits for all responses. */
    private void exchange(List<String> sessions, StompCommand response, Runnable request) throws InterruptedException {
        for (String session : sessions) {
            sessionId = session;
            request.run();
        }
        for (Set<String> waiting = new HashSet<>(sessions); !waiting.isEmpty(); ) {
            StompHeaderAccessor frame = StompHeaderAccessor.wrap(toBrowser.take());
            if (!frame.isHeartbeat() && waiting.remove(frame.getSessionId())) {
                assertThat(frame.getCommand()).as("%s", frame).isEqualTo(response);
            }
        }
    }

    private void connectAndSubscribe() throws InterruptedException {
        Await.until("the relay is connected", relay::isBrokerAvailable);
        write(StompCommand.CONNECT, "", Map.of("accept-version", "1.1,1.2"));
        next(StompCommand.CONNECTED);
        write(StompCommand.SUBSCRIBE, "", Map.of("id", "sub-0", "destination", "/topic/news", "receipt", "1"));
        next(StompCommand.RECEIPT);
    }

    private void write(StompCommand command, String body, Map<String, String> headers) {
        StompHeaderAccessor frame = StompHeaderAccessor.create(command);
        frame.setSessionId(sessionId);
        headers.forEach(frame::setNativeHeader);
        frame.setDestination(headers.get("destination"));
        fromBrowser.send(MessageBuilder.createMessage(body.getBytes(UTF_8), frame.getMessageHeaders()));
    }

    /** The body of the next frame that is no heartbeat. */
    private String next(StompCommand expected) throws InterruptedException {
        Message<?> message = toBrowser.take();
        while (StompHeaderAccessor.wrap(message).isHeartbeat()) {
            message = toBrowser.take();
        }
        assertThat(StompHeaderAccessor.wrap(message).getCommand())
                .as("%s", message)
                .isEqualTo(expected);
        return new String((byte[]) message.getPayload(), UTF_8);
    }
}
