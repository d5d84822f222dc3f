package io.corduroy.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.conformance.Broker.Reach;
import io.corduroy.conformance.Receiver.Way;
import io.corduroy.harness.Await;
import io.corduroy.harness.Delay;
import io.corduroy.harness.Program;
import jakarta.jms.BytesMessage;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Message;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Large messages for a process with a heap of 32 MiB, whose temporary directory is missing, full or in heavy use. */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("full")
class ClientStorageTest {
    private static final int MIB = 1 << 20;
    private static final long WAIT_MS = 20_000;
    private static final byte[] SMALL = {1};

    @TempDir
    Path directory;

    private final Broker broker = Broker.reached(Reach.TCP);
    private final JMSContext context = broker.factory.createContext();

    ClientStorageTest() throws IOException {}

    /** Netty would create a directory that is merely missing. */
    @BeforeEach
    void blockDirectory() throws IOException {
        Files.createFile(temporary());
    }

    private void repairDirectory() throws IOException {
        Files.delete(temporary());
        Files.createDirectory(temporary());
    }

    @AfterEach
    void close() throws JMSException {
        context.close();
        broker.close();
    }

    @Test
    void aBodyThatFitsTheHeapArrivesWithoutATemporaryDirectory() throws Exception {
        assertArrivesInEveryWay(List.of());
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aBodyThatFitsTheHeapArrivesIfItsFileCannotGrow() throws Exception {
        repairDirectory();

        assertArrivesInEveryWay(List.of("bash", "-c", "ulimit -f 600; exec \"$@\"", "bash"));
    }

    private void assertArrivesInEveryWay(List<String> wrapper) throws Exception {
        for (Way way : Way.values()) {
            send(way.name(), bodyOf(2 * MIB), SMALL);
        }

        assertThat(run(wrapper, Receiving.class))
                .containsExactlyElementsOf(Stream.of(Way.values())
                        .map(way -> way + " " + Arrays.hashCode(bodyOf(2 * MIB)) + " " + Arrays.hashCode(SMALL) + " []")
                        .toList());
    }

    /** Prints the hashes of two bodies and the failures, for each way. */
    static final class Receiving {
        private Receiving() {}

        public static void main(String[] args) throws Exception {
            for (Way way : Way.values()) {
                try (Receiver receiver = new Receiver(way, args[0], way.name())) {
                    int first = Arrays.hashCode(receiver.bodies.poll(WAIT_MS, TimeUnit.MILLISECONDS));
                    int second = Arrays.hashCode(receiver.bodies.poll(first == 0 ? 0 : WAIT_MS, TimeUnit.MILLISECONDS));
                    System.out.println("> " + way + " " + first + " " + second + " " + receiver.failures);
                    if (second == 0) {
                        break;
                    }
                }
            }
            System.exit(0);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aBodyThatFitsNowhereIsReportedAndStaysFirstAndUncounted(boolean text) throws Exception {
        if (text) {
            context.createProducer().send(context.createQueue("orders"), "x".repeat(33 * MIB));
        } else {
            send("orders", new byte[20 * MIB]);
        }
        send("orders", SMALL);
        List<Way> ways = text ? List.of(Way.LISTENER, Way.POLLING) : List.of(Way.values());

        assertThat(run(List.of(), Failing.class, ways.toArray()))
                .containsExactlyElementsOf(ways.stream()
                        .map(way -> way + " reported=true paced=true received=0")
                        .toList());

        JMSConsumer healthy = context.createConsumer(context.createQueue("orders"));
        Message first = healthy.receive(WAIT_MS);
        assertThat(first.getIntProperty("JMSXDeliveryCount")).isEqualTo(1);
        assertThat(text ? first.getBody(String.class).length() : first.getBody(byte[].class).length)
                .isEqualTo(text ? 33 * MIB : 20 * MIB);
        assertThat(healthy.receiveBody(byte[].class, WAIT_MS)).isEqualTo(SMALL);
    }

    /** Prints what each of the given ways has seen, half a second after its first failure. */
    static final class Failing {
        private Failing() {}

        public static void main(String[] args) throws Exception {
            for (String way : Arrays.asList(args).subList(1, args.length)) {
                try (Receiver receiver = new Receiver(Way.valueOf(way), args[0], "orders")) {
                    String first = String.valueOf(receiver.failures.poll(WAIT_MS, TimeUnit.MILLISECONDS));
                    long sinceNs = System.nanoTime();
                    Delay.forMs(500);
                    boolean paced =
                            receiver.failures.size() <= 1 + TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - sinceNs);
                    boolean reported = first.contains("ResourceAllocation") && first.contains("no room");
                    System.out.println("> " + way + " reported=" + reported + " paced=" + paced + " received="
                            + receiver.bodies.size());
                    if (!reported) {
                        break;
                    }
                }
            }
            System.exit(0);
        }
    }

    @Test
    void aTextThatExceedsTheHeapHoldsUpNoBodyThatGoesToAFile() throws Exception {
        repairDirectory();
        context.createProducer().send(context.createQueue("texts"), "x".repeat(33 * MIB));
        send("files", new byte[34 * MIB]);

        assertThat(run(List.of(), Neighbours.class)).containsExactly("CLIENT_STORAGE", String.valueOf(34 * MIB));
    }

    /** Prints the outcome of a receive from each of two queues. */
    static final class Neighbours {
        private Neighbours() {}

        public static void main(String[] args) throws JMSException {
            try (JMSContext context = new CorduroyConnectionFactory(args[0]).createContext()) {
                for (String queue : List.of("texts", "files")) {
                    try (JMSConsumer consumer = context.createConsumer(context.createQueue(queue))) {
                        System.out.println("> " + ((BytesMessage) consumer.receive()).getBodyLength());
                    } catch (JMSRuntimeException e) {
                        System.out.println("> " + e.getErrorCode());
                    }
                }
            }
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aProcessThatExitsOnOutOfMemorySurvivesABodyWithoutRoom() throws Exception {
        send("orders", new byte[20 * MIB]);

        assertThat(run(List.of("env", "JAVA_TOOL_OPTIONS=-XX:+ExitOnOutOfMemoryError"), Failing.class, Way.LISTENER))
                .containsExactly("LISTENER reported=true paced=true received=0");
    }

    @Test
    void anotherConsumerGetsTheMessageThatAListenerCannotStore() throws Exception {
        send("orders", new byte[20 * MIB]);
        try (Program program = start(List.of(), Listening.class)) {
            Await.until(
                    "the listener is told",
                    WAIT_MS,
                    () -> printed(program.output()).contains("failure"));

            Message taken =
                    context.createConsumer(context.createQueue("orders")).receive(3 * WAIT_MS);

            assertThat(taken.getIntProperty("JMSXDeliveryCount")).isEqualTo(1);
        }
    }

    @Test
    void aListenerContinuesInOrderWhenTheDirectoryIsBack() throws Exception {
        send("orders", new byte[20 * MIB], SMALL);
        try (Program program = start(List.of(), Listening.class)) {
            Await.until(
                    "the listener is told",
                    WAIT_MS,
                    () -> printed(program.output()).contains("failure"));

            repairDirectory();

            Await.until(
                    "both arrive", 3 * WAIT_MS, () -> printed(program.output()).contains("1 false"));
            assertThat(printed(program.output())).endsWith(20 * MIB + " false", "1 false");
        }
    }

    /** Prints its failures, and each message's length and JMSRedelivered. */
    static final class Listening {
        private Listening() {}

        public static void main(String[] args) {
            JMSContext context = new CorduroyConnectionFactory(args[0]).createContext();
            context.setExceptionListener(why -> System.out.println("> failure"));
            context.createConsumer(context.createQueue("orders")).setMessageListener(message -> {
                try {
                    System.out.println(
                            "> " + ((BytesMessage) message).getBodyLength() + " " + message.getJMSRedelivered());
                } catch (JMSException e) {
                    throw new AssertionError(e);
                }
            });
            Delay.forMs(600_000);
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void filesOfDroppedMessagesAreFreedAndAKeptOneStaysReadable() throws Exception {
        repairDirectory();
        for (int i = 0; i < Importing.COUNT; i++) {
            send("orders", bodyOf(3 * MIB));
        }

        List<String> output = run(List.of(), Importing.class);

        // The kept one, the latest at a collection, and a quarter of the heap rounded up.
        assertThat(Integer.parseInt(output.get(0))).as("open files").isBetween(2, 5);
        assertThat(output.get(1)).isEqualTo(String.valueOf(Arrays.hashCode(bodyOf(3 * MIB))));
    }

    /** Prints the most files that were open, and the hash of the first body after the connection has closed. */
    static final class Importing {
        static final int COUNT = 12;

        static volatile byte[] garbage = {};

        private Importing() {}

        public static void main(String[] args) throws Exception {
            long most = 0;
            Message kept;
            try (JMSContext context = new CorduroyConnectionFactory(args[0]).createContext()) {
                JMSConsumer consumer = context.createConsumer(context.createQueue("orders"));
                kept = consumer.receive();
                for (int i = 1; i < COUNT; i++) {
                    BytesMessage message = (BytesMessage) consumer.receive();
                    for (byte[] part = new byte[64 << 10]; message.readBytes(part) > 0; ) {
                        for (int row = 0; row < 1_000; row++) {
                            garbage = new byte[4_000]; // so that the message reaches the old generation
                        }
                    }
                    most = Math.max(most, openFiles());
                }
            }
            System.out.println("> " + most);
            System.out.println("> " + Arrays.hashCode(kept.getBody(byte[].class)));
        }

        private static long openFiles() throws IOException {
            try (Stream<Path> files = Files.list(Path.of("/proc/self/fd"))) {
                return files.filter(Importing::isBody).count();
            }
        }

        private static boolean isBody(Path descriptor) {
            try {
                return Files.readSymbolicLink(descriptor).toString().contains(".body");
            } catch (IOException e) {
                return false; // closed meanwhile
            }
        }
    }

    private static byte[] bodyOf(int bytes) {
        byte[] body = new byte[bytes];
        new Random(1).nextBytes(body);
        return body;
    }

    private void send(String queue, byte[]... bodies) {
        for (byte[] body : bodies) {
            context.createProducer().send(context.createQueue(queue), body);
        }
    }

    private Path temporary() {
        return directory.resolve("temporary");
    }

    private List<String> run(List<String> wrapper, Class<?> main, Object... arguments) throws Exception {
        try (Program program = start(wrapper, main, arguments)) {
            return printed(program.finish());
        }
    }

    private Program start(List<String> wrapper, Class<?> main, Object... arguments) throws IOException {
        List<String> command = new ArrayList<>(wrapper);
        command.addAll(Program.java(
                "-Xmx32m",
                "-Djava.io.tmpdir=" + temporary(),
                "-cp",
                System.getProperty("java.class.path"),
                main.getName(),
                broker.factory.getUrl() + "?largeMessageBytes=1000&maxDeliveries=2"));
        return new Program(directory, main.getSimpleName(), command, arguments);
    }

    /** Leaves out the log. */
    private static List<String> printed(List<String> output) {
        return output.stream()
                .filter(line -> line.startsWith("> "))
                .map(line -> line.substring(2))
                .toList();
    }
}
