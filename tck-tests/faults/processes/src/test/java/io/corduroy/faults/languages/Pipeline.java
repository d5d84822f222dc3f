package io.corduroy.faults.languages;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.Await;
import io.corduroy.harness.Program;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** A producing and a consuming process, which pass numbers through one destination. client.py describes their output. */
final class Pipeline implements AutoCloseable {
    private static final String SUBSCRIBED = "subscribed";
    private static final int PROGRESS = 5;

    /** A client library, and the ports of its protocol. */
    record Library(String name, List<String> command, String protocol, List<Integer> ports) {
        Program start(Path directory, String role, String kind, String destination, int firstNode) throws IOException {
            List<Integer> rotated = new ArrayList<>(ports);
            Collections.rotate(rotated, -firstNode);
            String list = rotated.stream().map(String::valueOf).collect(Collectors.joining(","));
            return new Program(directory, destination + "-" + role, command, protocol, role, kind, destination, list);
        }
    }

    private final String name;
    private final Program consumer;
    private final Program producer;
    private int marked;

    Pipeline(Path directory, String kind, Library from, Library to, int firstNode) throws IOException {
        name = from.name() + "-" + kind + "-" + to.name();
        consumer = to.start(directory, "consume", kind, name, firstNode);
        producer = from.start(directory, "produce", kind, name, firstNode + 1);
    }

    /** Lets the producer begin once the subscription exists. */
    void begin() throws IOException {
        Await.until(name + " has its consumer", () -> consumer.output().contains(SUBSCRIBED));
        producer.input(List.of("go"));
    }

    void mark() throws IOException {
        marked = producer.output().size();
    }

    /** Waits until messages that were confirmed after the mark have arrived. */
    void awaitProgress() throws IOException {
        Await.until(name + " confirms sends", () -> producer.output().size() > marked + PROGRESS);
        Await.until(
                name + " delivers",
                () -> received().contains(Integer.valueOf(producer.output().get(marked + PROGRESS))));
    }

    void finishAndCheck() throws Exception {
        producer.stop();
        TreeSet<Integer> confirmed =
                producer.output().stream().map(Integer::valueOf).collect(Collectors.toCollection(TreeSet::new));
        Await.until(name + " delivers its last message", () -> received().contains(confirmed.last()));
        int subscriptions = Collections.frequency(consumer.output(), SUBSCRIBED);
        System.out.println(name + ": " + confirmed.size() + " of " + (confirmed.last() + 1) + " sends confirmed, "
                + (consumer.output().size() - subscriptions) + " deliveries, " + subscriptions + " connections");

        assertThat(received().stream().filter(confirmed::contains).toList())
                .as(name)
                .isEqualTo(List.copyOf(confirmed));
        assertThat(subscriptions).as("connections of the consumer of " + name).isGreaterThan(1);
    }

    /** In the order of first arrival. An acknowledgment can be lost, so a message may come again, flagged. */
    private Set<Integer> received() throws IOException {
        Set<Integer> numbers = new LinkedHashSet<>();
        for (String line : consumer.output()) {
            String[] words = line.split(" ", 2);
            if (!line.equals(SUBSCRIBED) && !numbers.add(Integer.valueOf(words[0]))) {
                assertThat(words[1])
                        .as("the redelivery flag of %s in %s", words[0], name)
                        .isEqualToIgnoringCase("true");
            }
        }
        return numbers;
    }

    @Override
    public void close() {
        producer.close();
        consumer.close();
    }
}
