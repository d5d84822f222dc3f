package io.corduroy.interop.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.Await;
import io.corduroy.harness.Program;
import io.corduroy.interop.Cluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each client creates a topic on three nodes by producing to it, and consumes it in a changing group. */
@Tag("full")
class ClientGroupsTest {
    private static final int PARTITIONS = 6;
    private static final Pattern PARTITION = Pattern.compile("\\[(\\d+)]");

    private static Cluster cluster;
    private static Path directory;

    @BeforeAll
    static void startCluster() throws Exception {
        directory = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "groups-");
        cluster = new Cluster(directory, 3, "node.partitions=3", "kafka.default-partitions=" + PARTITIONS);
    }

    @AfterAll
    static void stopCluster() {
        cluster.close();
    }

    @ParameterizedTest
    @EnumSource
    @Execution(ExecutionMode.CONCURRENT) // Most of the time passes in the clients' heartbeat intervals.
    void consumesEachRecordOnceWhileMembersJoinLeaveAndResume(Client client) throws Exception {
        try (Group group = new Group(client)) {
            group.produce();
            Program first = group.join();
            group.expectAllRecordsOnce();

            Program second = group.join();
            Program third = group.join();
            group.awaitEvenAssignment(first, second, third);
            group.produce();
            group.expectAllRecordsOnce();
            assertThat(second.output()).isNotEmpty();
            assertThat(third.output()).isNotEmpty();

            first.stop();
            group.awaitEvenAssignment(second, third);
            group.produce();
            group.expectAllRecordsOnce();

            second.stop();
            third.stop();
            List<String> backlog = group.produce();
            Program resumed = group.join();
            group.expectAllRecordsOnce();
            resumed.stop();
            assertThat(byKey(resumed.output())).isEqualTo(byKey(backlog));
        }
    }

    private static Map<String, List<String>> byKey(List<String> records) {
        return records.stream().collect(Collectors.groupingBy(record -> record.substring(0, record.indexOf(' '))));
    }

    private static final class Group implements AutoCloseable {
        private final Client client;
        private final List<String> command;
        private final List<Program> members = new ArrayList<>();
        private final List<String> produced = new ArrayList<>();

        Group(Client client) throws Exception {
            this.client = client;
            this.command = client.command();
        }

        List<String> produce() throws Exception {
            List<String> records = IntStream.range(produced.size(), produced.size() + 300)
                    .mapToObj(id -> "key-" + id % 60 + " " + id)
                    .toList();
            try (Program producer = new Program(
                    directory,
                    client + "-producer",
                    command,
                    client.producerArguments(cluster.bootstrap(), client.name()).toArray())) {
                producer.input(records);
                producer.finish();
            }
            produced.addAll(records);
            return records;
        }

        Program join() throws IOException {
            Program member = new Program(
                    directory,
                    client + "-member-" + members.size(),
                    command,
                    client.consumerArguments(cluster.bootstrap(), client.name()).toArray());
            members.add(member);
            return member;
        }

        void awaitEvenAssignment(Program... active) throws Exception {
            Await.until(active.length + " members of " + client + " share the partitions; see " + directory, () -> {
                Set<String> covered = new HashSet<>();
                for (Program member : active) {
                    String last = member.diagnostics().stream()
                            .filter(line -> line.contains("assigned:"))
                            .reduce("", (earlier, later) -> later);
                    List<String> assigned = PARTITION
                            .matcher(last)
                            .results()
                            .map(match -> match.group(1))
                            .toList();
                    if (assigned.size() != PARTITIONS / active.length) {
                        return false;
                    }
                    covered.addAll(assigned);
                }
                return covered.size() == PARTITIONS;
            });
        }

        void expectAllRecordsOnce() throws Exception {
            Await.until(
                    client + " has consumed " + produced.size() + " records; see " + directory,
                    () -> consumed().size() >= produced.size());
            assertThat(consumed()).as("records consumed by %s", client).containsExactlyInAnyOrderElementsOf(produced);
        }

        private List<String> consumed() throws IOException {
            List<String> records = new ArrayList<>();
            for (Program member : members) {
                records.addAll(member.output());
            }
            return records;
        }

        @Override
        public void close() {
            members.forEach(Program::close);
        }
    }
}
