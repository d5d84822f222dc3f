package io.corduroy.conversion;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.cli.brokerconfig.ConfigImport;
import io.corduroy.conversion.Application.Probe;
import io.corduroy.transport.LocalPorts;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An application must see no difference between a broker and its conversion that the report does not name. */
@Tag("full")
@Timeout(value = 3, unit = TimeUnit.HOURS)
class ConvertedBrokerTest {
    private static final int FIRST_SEED = Integer.getInteger("conversion.first", 0);
    private static final int SEEDS = Integer.getInteger("conversion.seeds", 100);
    private static final int MOST_LOOKS = 100;
    private static final String LOGIN = """
            activemq { org.apache.activemq.artemis.spi.core.security.jaas.PropertiesLoginModule required
              org.apache.activemq.jaas.properties.user="users" org.apache.activemq.jaas.properties.role="roles"; };""";

    /** Counts of equal observations by probe, and of named differences by finding. */
    private final Map<String, Integer> tally = new TreeMap<>();

    @Test
    void artemis(@TempDir Path directory) throws Exception {
        compareAll(directory, false);
    }

    @Test
    void classic(@TempDir Path directory) throws Exception {
        compareAll(directory, true);
    }

    private void compareAll(Path directory, boolean classic) throws Exception {
        int port = LocalPorts.reserve();
        List<String> failures = new ArrayList<>();
        for (int seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            String xml = classic
                    ? new Configurations(seed).classic(port)
                    : new Configurations(seed).artemis(port, directory.resolve("pages-" + seed));
            List<String> unnamed = compare(xml, port, directory, classic);
            if (!unnamed.isEmpty()) {
                failures.add("-Dconversion.first=" + seed + " " + unnamed);
                System.out.println("seed " + seed + ": " + unnamed + "\n" + xml.replace("\n", ""));
            }
        }
        System.out.println("compared: " + tally);
        assertThat(failures).isEmpty();
        assertThat(tally)
                .containsKeys(
                        "equal dead",
                        "equal expired",
                        "equal deliveries",
                        "equal limit",
                        "equal right",
                        "equal routed");
    }

    private List<String> compare(String xml, int port, Path directory, boolean classic) throws Exception {
        Path file = Files.writeString(directory.resolve("original.xml"), xml);
        Map<String, String> files = Map.of(
                "original.xml",
                xml,
                "login.config",
                LOGIN,
                "users",
                "root=secret\nada=secret",
                "roles",
                "all=root\nsome=ada");
        ConfigImport result = new ConfigImport(
                file,
                directory,
                Map.of(),
                Map.of(),
                path -> Optional.ofNullable(files.get(String.valueOf(path.getFileName())))
                        .map(text -> text.getBytes(StandardCharsets.UTF_8)));
        RunningBroker original = classic ? RunningBroker.classic(file, port) : RunningBroker.artemis(file, port);
        try {
            RunningBroker converted = RunningBroker.converted(result, directory, classic);
            try (Application there = new Application(original);
                    Application here = new Application(converted)) {
                there.produce();
                here.produce();
                Thread.sleep(Application.TIME_TO_LIVE_MS + 10);
                there.consume(classic);
                here.consume(classic);
                return settle(there, here, new Report(result.findings()));
            } finally {
                converted.stop().close();
            }
        } finally {
            original.stop().close();
        }
    }

    /** Brokers move messages in the background, so this looks until both are at rest and agree. */
    private List<String> settle(Application there, Application here, Report report) throws Exception {
        List<Map<Probe, String>> before = List.of();
        for (int look = 1; ; look++) {
            Thread.sleep(100);
            List<Map<Probe, String>> now = List.of(there.observations(), here.observations());
            List<String> outcomes = new ArrayList<>();
            List<String> unnamed = judge(now.get(0), now.get(1), report, outcomes);
            if (now.equals(before) && (unnamed.isEmpty() || look >= MOST_LOOKS)) {
                outcomes.forEach(outcome -> tally.merge(outcome, 1, Integer::sum));
                return unnamed;
            }
            before = now;
        }
    }

    private static List<String> judge(
            Map<Probe, String> theirs, Map<Probe, String> ours, Report report, List<String> outcomes) {
        List<String> unnamed = new ArrayList<>();
        Stream.concat(theirs.keySet().stream(), ours.keySet().stream())
                .distinct()
                .forEach(probe -> {
                    Probe open = new Probe("open", probe.name());
                    String there = theirs.getOrDefault(probe, "none");
                    String here = ours.getOrDefault(probe, "none");
                    String difference = probe.what() + " on " + probe.name() + ": " + there + " -> " + here;
                    if (there.equals(here)) {
                        outcomes.add("equal " + probe.what().replaceFirst(" .*", ""));
                    } else if (probe.equals(open)
                            || Objects.equals(theirs.get(open), ours.get(open))) { // or only one side was tried
                        report.naming(probe, difference)
                                .ifPresentOrElse(
                                        finding -> outcomes.add("named " + finding), () -> unnamed.add(difference));
                    }
                });
        Collections.sort(unnamed);
        return unnamed;
    }
}
