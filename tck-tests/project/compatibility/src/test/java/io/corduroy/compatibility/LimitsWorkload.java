package io.corduroy.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.destination.DestinationSetting;
import jakarta.jms.Destination;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.Message;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/**
 * Leaves backlogs of mixed sizes far below their {@code max-bytes}, and settings from defaults, rules and commands. A
 * server that multiplies such a backlog by the size of recent sends finds it full after one large message.
 */
final class LimitsWorkload {
    private static final String LIMIT = "32MiB";
    private static final int LARGE_BYTES = 3_000_000;
    private static final int SMALL_BYTES = 200;
    private static final int BACKLOG = 500;
    private static final int FURTHER = 5;
    private static final long TIMEOUT_MS = 60_000;

    private final String name;
    private final boolean canDrop;
    private final boolean hasStreams;
    private final boolean countsBytes;
    private final DelayedBytesWorkload delayed;
    private final List<Integer> sentSizes = new ArrayList<>();
    private Map<String, Map<String, String>> storedSettings = Map.of();

    LimitsWorkload(String name, Release release) {
        this.name = "limits-" + name;
        this.canDrop = release.level() >= 3;
        this.hasStreams = release.level() >= 2;
        this.countsBytes = release.level() >= 7;
        this.delayed = new DelayedBytesWorkload(this.name + ".delayed");
    }

    /** Writes the defaults and rules that the release's servers need, and returns the option that names the file. */
    static String configOption(Release release, Path directory) throws IOException {
        String yaml = """
                destinations:
                  defaults:
                    max-deliveries: 7
                  rules:
                    - match: "limits-*.ruled"
                      max-bytes: %s
                      redelivery-delay: 5s
                """.formatted(LIMIT) + (release.level() >= 3 ? "      overflow: drop-oldest\n" : "");
        return "--config=" + Files.writeString(configFile(directory), yaml);
    }

    static Path configFile(Path directory) {
        return directory.resolve("limits.yaml");
    }

    /** The large message comes first, so that the release's own estimate stays below the limit. */
    void write(Build released, String url) throws Exception {
        run(released, url, "queue create NAME.created --max-bytes " + LIMIT + " --max-deliveries 3");
        try (JMSContext context = released.client(url).createContext(JMSContext.SESSION_TRANSACTED)) {
            subscriber(context).close();
            send(context, LARGE_BYTES, 1);
            send(context, SMALL_BYTES, BACKLOG);
        }
        run(
                released,
                url,
                "queue alter NAME.altered --max-bytes " + LIMIT + (canDrop ? " --overflow drop-oldest" : ""));
        if (hasStreams) {
            run(released, url, "stream create NAME.stream");
        }
        if (countsBytes) {
            delayed.write(released, url);
        }

        storedSettings = settings(released, url);
        assertThat(storedSettings.get("ruled"))
                .containsEntry("max-bytes", LIMIT)
                .containsEntry("redelivery-delay", "5s")
                .containsEntry("max-deliveries", "7");
        assertThat(storedSettings.get("created"))
                .containsEntry("max-bytes", LIMIT)
                .containsEntry("max-deliveries", "3");
        assertThat(storedSettings.get("altered"))
                .containsEntry("max-bytes", LIMIT)
                .containsEntry("max-deliveries", "7");
        if (canDrop) {
            assertThat(List.of("ruled", "altered", "topic"))
                    .allSatisfy(each -> assertThat(storedSettings.get(each)).containsEntry("overflow", "drop-oldest"));
        }
        assertAllWait(released, url);
    }

    /** Adds about a tenth of the limit. Nothing may be refused or dropped, and no setting may have changed. */
    void sendMore(Build client, String url) throws Exception {
        try (JMSContext context = client.client(url).createContext()) {
            send(context, LARGE_BYTES, 1);
            send(context, SMALL_BYTES, FURTHER);
        }
        try (JMSContext context = client.client(url).createContext(JMSContext.SESSION_TRANSACTED)) {
            send(context, SMALL_BYTES, FURTHER);
        }

        assertAllWait(client, url);
        settings(client, url)
                .forEach((destination, now) -> assertThat(now)
                        .as("the settings of %s", destination)
                        .containsAllEntriesOf(storedSettings.get(destination)));
    }

    /** Consumes every message that was sent. */
    void check(Build client, String url) throws Exception {
        try (JMSContext context = client.client(url).createContext(JMSContext.SESSION_TRANSACTED)) {
            List<JMSConsumer> consumers = new ArrayList<>(List.of(subscriber(context)));
            queues().forEach(queue -> consumers.add(context.createConsumer(context.createQueue(queue))));
            for (JMSConsumer consumer : consumers) {
                for (int number = 0; number < sentSizes.size(); number++) {
                    Message message = consumer.receive(TIMEOUT_MS);
                    assertThat(message).as("message %d", number).isNotNull();
                    assertThat(message.getIntProperty("number")).isEqualTo(number);
                    assertThat(message.getBody(byte[].class)).isEqualTo(body(number, sentSizes.get(number)));
                }
                assertThat(consumer.receiveNoWait()).isNull();
                context.commit();
            }
        }
        if (countsBytes) {
            delayed.check(client, url);
        }
    }

    private void assertAllWait(Build client, String url) throws Exception {
        try (Admin admin = new Admin(client, url)) {
            for (String queue : queues()) {
                assertThat(admin.stat(AdminVerb.QUEUE_STAT, queue))
                        .as(queue)
                        .containsEntry("messages", Integer.toString(sentSizes.size()));
            }
            if (countsBytes) {
                delayed.assertCounted(admin);
            }
        }
    }

    private Map<String, Map<String, String>> settings(Build client, String url) throws Exception {
        Map<String, Map<String, String>> rows = new HashMap<>();
        try (Admin admin = new Admin(client, url)) {
            for (String queue : List.of("ruled", "created", "altered")) {
                rows.put(queue, settingsIn(admin.stat(AdminVerb.QUEUE_STAT, name + "." + queue)));
            }
            rows.put("topic", settingsIn(admin.stat(AdminVerb.TOPIC_STAT, topic())));
            if (hasStreams) {
                rows.put("stream", settingsIn(admin.stat(AdminVerb.TOPIC_STAT, name + ".stream")));
            }
        }
        return rows;
    }

    private static Map<String, String> settingsIn(Map<String, String> row) {
        Map<String, String> settings = new TreeMap<>(row);
        settings.keySet()
                .retainAll(Arrays.stream(DestinationSetting.values())
                        .map(DestinationSetting::key)
                        .toList());
        return settings;
    }

    private void send(JMSContext context, int sizeBytes, int count) {
        List<Destination> destinations = new ArrayList<>(List.of(context.createTopic(topic())));
        queues().forEach(queue -> destinations.add(context.createQueue(queue)));
        for (int i = 0; i < count; i++) {
            int number = sentSizes.size();
            byte[] body = body(number, sizeBytes);
            destinations.forEach(
                    to -> context.createProducer().setProperty("number", number).send(to, body));
            sentSizes.add(sizeBytes);
        }
        if (context.getTransacted()) {
            context.commit();
        }
    }

    private JMSConsumer subscriber(JMSContext context) {
        return context.createSharedDurableConsumer(context.createTopic(topic()), name);
    }

    private List<String> queues() {
        return List.of(name + ".ruled", name + ".created", name + ".altered");
    }

    private String topic() {
        return name + ".topic.ruled";
    }

    private void run(Build client, String url, String command) throws Exception {
        client.corduroy((command.replace("NAME", name) + " --url " + url).split(" ", -1))
                .succeeded();
    }

    /** Random, so that compression leaves its size. */
    private static byte[] body(int number, int sizeBytes) {
        byte[] body = new byte[sizeBytes];
        new Random(number).nextBytes(body);
        return body;
    }
}
