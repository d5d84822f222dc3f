package io.corduroy.scale.isolation;

import static io.corduroy.scale.isolation.Target.size;
import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.Await;
import io.corduroy.harness.OpenWireClient;
import io.corduroy.openwire.message.OpenWireMessageConverter;
import io.corduroy.protocol.AdminVerb;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.DeflaterOutputStream;
import org.apache.activemq.command.ActiveMQMapMessage;
import org.apache.activemq.command.ActiveMQMessage;
import org.apache.activemq.command.ActiveMQObjectMessage;
import org.apache.activemq.command.ActiveMQQueue;
import org.apache.activemq.command.ActiveMQStreamMessage;
import org.apache.activemq.command.ActiveMQTempQueue;
import org.apache.activemq.command.ActiveMQTopic;
import org.apache.activemq.command.BrokerInfo;
import org.apache.activemq.command.Command;
import org.apache.activemq.command.ConnectionControl;
import org.apache.activemq.command.ConsumerControl;
import org.apache.activemq.command.ConsumerInfo;
import org.apache.activemq.command.DestinationInfo;
import org.apache.activemq.command.KeepAliveInfo;
import org.apache.activemq.command.MessageAck;
import org.apache.activemq.command.MessageDispatch;
import org.apache.activemq.command.MessagePull;
import org.apache.activemq.command.ProducerInfo;
import org.apache.activemq.command.RemoveSubscriptionInfo;
import org.apache.activemq.command.Response;
import org.apache.activemq.command.SessionId;
import org.apache.activemq.command.SessionInfo;
import org.apache.activemq.command.ShutdownInfo;
import org.apache.activemq.command.TransactionInfo;

/** The commands of OpenWire clients. */
final class OpenWireInputs implements Catalogue {
    /** A sixteenth of the server's heap. */
    private static final int LARGEST_BYTES = 8 << 20;

    private static final int MANY = size(20_000, 200_000);
    private static final String CROWDED = "for the server's heap";
    private static final ActiveMQQueue QUEUE = new ActiveMQQueue("costly");
    private static final ActiveMQTopic UNHEARD = new ActiveMQTopic("unheard");
    private static final Set<String> NOT_FROM_CLIENTS = Set.of(
            "Awaited",
            "BrokerInfo",
            "Response",
            "ExceptionResponse",
            "IntegerResponse",
            "DataArrayResponse",
            "MessageDispatch",
            "TemporaryAdvisory",
            "ProducerAck",
            "ConnectionError");

    private interface Work {
        void run(Clients clients) throws Exception;
    }

    /** The connections of one input. */
    private record Clients(Target target, List<OpenWireClient> all) implements AutoCloseable {
        OpenWireClient connect() throws IOException {
            OpenWireClient client = new OpenWireClient(target.openWireAddress(), 0);
            all.add(client);
            return client;
        }

        OpenWireClient logIn() throws IOException {
            return connect().logIn();
        }

        /** The bystander does not share the listener's loops and budgets, but this client does. */
        void requireService(int bytes) throws IOException {
            OpenWireClient client = logIn();
            ActiveMQQueue own = new ActiveMQQueue("served" + UUID.randomUUID());
            client.must(client.consumer(own, 1));
            client.must(client.message(own, bytes));
            assertThat(client.next(MessageDispatch.class).getMessage().getContent().length)
                    .isEqualTo(bytes);
        }

        @Override
        public void close() throws IOException {
            for (OpenWireClient client : all) {
                client.close();
            }
        }
    }

    @Override
    public Set<String> entryPoints() {
        return Stream.of(io.corduroy.openwire.wire.Command.class.getPermittedSubclasses())
                .map(Class::getSimpleName)
                .filter(name -> !NOT_FROM_CLIENTS.contains(name))
                .collect(Collectors.toSet());
    }

    @Override
    public List<CostlyInput> inputs() {
        return List.of(
                input(
                        "KeepAliveInfo ConnectionControl SessionInfo Unsupported ShutdownInfo",
                        "floods",
                        OpenWireInputs::floods),
                input("Send", "the largest messages at once", OpenWireInputs::largest),
                input("OversizedSend", "larger than the heap in all", OpenWireInputs::oversized),
                input("Send", "the most properties and values", OpenWireInputs::values),
                input("Send", "small frames that inflate", OpenWireInputs::inflating),
                input("ConsumerInfo", "clients that do not read", OpenWireInputs::deaf),
                input("ConsumerInfo RemoveSubscriptionInfo", "the longest texts", OpenWireInputs::texts),
                input("MessageAck MessagePull ConsumerControl RemoveInfo", "the widest ranges", OpenWireInputs::ranges),
                input("ProducerInfo TransactionInfo", "never closed", OpenWireInputs::neverClosed),
                input("TransactionInfo", "bursts on many connections", OpenWireInputs::bursts),
                input("DestinationInfo", "temporary queues without end", OpenWireInputs::temporaries)
                        .spoilingServer(),
                input("WireFormatInfo ConnectionInfo", "logins that never finish", OpenWireInputs::logins)
                        .withSettings("listen.max-connections=200"));
    }

    private static CostlyInput input(String commands, String what, Work work) {
        return CostlyInput.of("OpenWire " + commands + ": " + what, Set.of(commands.split(" ", -1)), target -> {
            try (Clients clients = new Clients(target, new CopyOnWriteArrayList<>())) {
                work.run(clients);
                clients.requireService(100_000);
                return clients.all().size() + " connections";
            }
        });
    }

    /** Sends in batches, until the last command of one fails; returns that error. */
    private static String flood(OpenWireClient client, int count, IntFunction<Command> command) throws IOException {
        String error = "";
        for (int from = 0; from < count && error.isEmpty(); from += 1_000) {
            error = client.askLast(IntStream.range(from, Math.min(count, from + 1_000))
                    .mapToObj(command)
                    .toList());
        }
        return error;
    }

    private static void floods(Clients clients) throws IOException {
        OpenWireClient client = clients.logIn();
        KeepAliveInfo echo = new KeepAliveInfo();
        echo.setResponseRequired(true);
        assertThat(flood(client, MANY, i -> i % 2 == 0 ? echo : new ConnectionControl()))
                .isEmpty();
        assertThat(flood(client, MANY, i -> new SessionInfo(new SessionId(client.id(), i))))
                .isEmpty();
        assertThat(flood(client, MANY, i -> new BrokerInfo())).contains("not supported");
        client.send(new ShutdownInfo());
        client.awaitClose();
    }

    private static void largest(Clients clients) throws Exception {
        AdminCalls.inParallel(16, size(16, 64), number -> clients.requireService(LARGEST_BYTES));
    }

    private static void oversized(Clients clients) throws Exception {
        AdminCalls.inParallel(4, size(12, 48), number -> {
            OpenWireClient client = clients.logIn();
            assertThat(client.ask(client.message(QUEUE, 2 * LARGEST_BYTES))).contains("gateway.max-message-size");
            client.must(client.message(UNHEARD, 1));
        });
    }

    private static void values(Clients clients) throws Exception {
        OpenWireClient client = clients.logIn();
        ActiveMQQueue queue = new ActiveMQQueue("values");
        ActiveMQMessage nulls = client.message(new ActiveMQStreamMessage(), queue, new byte[LARGEST_BYTES / 2]);
        for (int i = 0; i < OpenWireMessageConverter.MAX_PROPERTIES; i++) {
            nulls.setProperty(KafkaInputs.colliding(i), true);
        }
        ActiveMQMapMessage map = new ActiveMQMapMessage();
        client.message(map, queue, new byte[0]).clearBody();
        for (int i = 0; i < OpenWireMessageConverter.MAX_MAP_ENTRIES; i++) {
            map.setInt("k" + i, i);
        }
        client.must(client.consumer(queue, 2));
        for (ActiveMQMessage message : List.of(nulls, map)) {
            client.must(message);
            assertThat(client.next(MessageDispatch.class).getMessage()).hasSameClassAs(message);
        }
    }

    private static void inflating(Clients clients) throws Exception {
        ByteArrayOutputStream deflated = new ByteArrayOutputStream();
        try (DeflaterOutputStream out = new DeflaterOutputStream(deflated)) {
            out.write(new byte[LARGEST_BYTES]);
        }
        for (int i = 0; i < size(30, 100); i++) {
            clients.logIn();
        }
        for (OpenWireClient client : clients.all()) {
            ActiveMQMessage message = client.message(new ActiveMQObjectMessage(), UNHEARD, deflated.toByteArray());
            message.setCompressed(true);
            message.setResponseRequired(true);
            client.send(message);
        }
        for (OpenWireClient client : clients.all()) {
            assertThat(client.next(Response.class)).isExactlyInstanceOf(Response.class);
        }
    }

    /** A client that reads late, with the same consumers, must get everything. */
    private static void deaf(Clients clients) throws Exception {
        OpenWireClient late = clients.logIn();
        ActiveMQQueue queue = new ActiveMQQueue("unread");
        for (int i = 0; i < 40; i++) {
            late.must(late.message(queue, 400_000));
        }
        browse(late, queue);
        clients.requireService(100_000);
        for (int ended = 0; ended < 12; ) {
            ended += late.next(MessageDispatch.class).getMessage() == null ? 1 : 0;
        }
        int logged = clients.target().log().length();
        for (int i = 0; i < size(150, 300); i++) {
            browse(clients.logIn(), queue);
        }
        clients.target().awaitLog("the memory for unsent", logged);
    }

    private static void browse(OpenWireClient client, ActiveMQQueue queue) throws IOException {
        for (int i = 0; i < 12; i++) {
            ConsumerInfo browser = client.consumer(queue, Integer.MAX_VALUE);
            browser.setBrowser(true);
            client.send(browser);
        }
    }

    private static void texts(Clients clients) throws Exception {
        String text = "€" + "x".repeat(30_000);
        AdminCalls.inParallel(4, 4, number -> {
            OpenWireClient client = clients.logIn();
            RemoveSubscriptionInfo remove = new RemoveSubscriptionInfo();
            remove.setConnectionId(client.id());
            remove.setSubscriptionName(text);
            assertThat(client.ask(remove)).contains("Exception");
            assertThat(flood(client, 1_000, i -> {
                        ConsumerInfo consumer = client.consumer(QUEUE, 1);
                        consumer.setSelector("a = '" + text + "'");
                        return consumer;
                    }))
                    .contains("memory limit");
        });
        for (OpenWireClient client : clients.all()) { // not sooner, because that makes room for the others
            client.must(client.login().createRemoveCommand());
        }
    }

    private static void ranges(Clients clients) throws Exception {
        OpenWireClient client = clients.logIn();
        int count = size(3_000, 20_000);
        assertThat(flood(client, count, i -> client.message(QUEUE, 1))).isEmpty();
        ConsumerInfo consumer = client.consumer(QUEUE, Integer.MAX_VALUE);
        client.must(consumer);
        for (int i = 1; i < count; i++) {
            client.next(MessageDispatch.class);
        }
        MessageAck all = new MessageAck(client.next(MessageDispatch.class), MessageAck.STANDARD_ACK_TYPE, count);
        all.setTransactionId(client.branch(0));
        client.must(client.step(client.branch(0), TransactionInfo.BEGIN));
        assertThat(flood(client, 1_000, i -> all)).isEmpty();
        client.must(client.step(client.branch(0), TransactionInfo.PREPARE));
        client.must(client.step(client.branch(0), TransactionInfo.ROLLBACK));
        ConsumerControl stop = new ConsumerControl();
        stop.setConsumerId(consumer.getConsumerId());
        MessagePull pull = new MessagePull();
        pull.configure(consumer);
        pull.setTimeout(Long.MAX_VALUE);
        assertThat(flood(client, MANY, i -> i % 2 == 0 ? stop : pull)).isEmpty();
        client.must(consumer.createRemoveCommand());
    }

    private static void neverClosed(Clients clients) throws Exception {
        OpenWireClient producing = clients.logIn();
        assertThat(flood(producing, 1_000_000, i -> {
                    ProducerInfo producer = producing.producer(1);
                    producer.getProducerId().setSessionId(i);
                    return producer;
                }))
                .contains(CROWDED);
        OpenWireClient beginning = clients.logIn();
        assertThat(flood(beginning, 1_000_000, i -> beginning.step(beginning.branch(i), TransactionInfo.BEGIN)))
                .contains(CROWDED);
    }

    /** Each connection stays small, and keeps only the sessions of its ended transactions. */
    private static void bursts(Clients clients) throws Exception {
        String error = "";
        for (int connections = 0; connections < 500 && error.isEmpty(); connections++) {
            OpenWireClient client = clients.logIn();
            error = flood(
                    client,
                    600,
                    i -> client.step(
                            client.branch(i % 300), i < 300 ? TransactionInfo.BEGIN : TransactionInfo.ROLLBACK));
        }
        assertThat(error).contains(CROWDED);
    }

    private static void temporaries(Clients clients) throws Exception {
        OpenWireClient client = clients.logIn();
        assertThat(flood(
                        client,
                        1_000_000,
                        i -> new DestinationInfo(
                                client.id(),
                                DestinationInfo.ADD_OPERATION_TYPE,
                                new ActiveMQTempQueue(client.id() + ":" + "t".repeat(900) + ":" + i))))
                .contains("limit");
        client.must(client.login().createRemoveCommand());
        OpenWireClient next = clients.logIn();
        Await.until(
                "the queues are deleted",
                () -> next.ask(next.message(new ActiveMQQueue("later"), 1)).isEmpty());
    }

    private static void logins(Clients clients) throws Exception {
        for (int i = 0; i < size(400, 5_000); i++) {
            clients.connect().write(Peer.unfinished(16 << 10).array());
        }
        try (AdminCalls calls = new AdminCalls(clients.target())) {
            assertThat(calls.must(AdminVerb.QUEUE_LIST)).isNotEmpty();
        }
        assertThat(clients.all().get(0).awaitClose()).contains("have not logged in");
    }
}
