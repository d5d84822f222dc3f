package io.corduroy.faults.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Sizes;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.port.ListenerProtocol;
import jakarta.jms.Connection;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Every setting does what {@link SettingTable} and the manual say: on each type of destination, however it is set and however
 * messages arrive, across a restart, with one log and with four. CI runs a seeded sample, {@code -Pfull} all cells, and
 * {@code -Dcells=REGEX} those whose text matches.
 */
@Tag("slow")
@Tag("full")
@Tag("ci")
class SettingsMatrixTest {
    private static final int SAMPLE = 50;

    private @Nullable Connection connection;
    private String kafkaAddress = "";
    private final List<String> wrong = new ArrayList<>();

    @FunctionalInterface
    private interface Phase {
        void run(Trial trial) throws Exception;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void noCellIsWrong(int logs, @TempDir Path data) throws Exception {
        List<Trial> trials = new ArrayList<>();
        for (Cell cell : chosen(logs)) {
            trials.add(new Trial(cell, trials.size(), () -> Objects.requireNonNull(connection), () -> kafkaAddress));
        }
        int count = trials.size();

        withServer(data, logs, trials, false, () -> forEach(trials, trial -> trial.cell.restarts(), Trial::prepare));
        withServer(data, logs, trials, true, () -> {
            forEach(trials, trial -> !trial.cell.restarts(), Trial::prepare);
            forEach(trials, trial -> true, Trial::check);
        });

        System.out.println("settings matrix: " + count + " cells with " + logs + " logs, " + wrong.size() + " wrong");
        assertThat(wrong).isEmpty();
    }

    private static List<Cell> chosen(int logs) {
        List<Cell> cells = Cell.all(logs);
        String only = System.getProperty("cells", "");
        if (!only.isEmpty()) {
            cells.removeIf(
                    cell -> !Pattern.compile(only).matcher(cell.toString()).find());
            return cells;
        }
        Collections.shuffle(cells, new Random(Long.getLong("seed", 1) + logs));
        return cells.subList(0, Sizes.of(SAMPLE, cells.size()));
    }

    private void withServer(Path data, int logs, List<Trial> trials, boolean restarted, Probes.Step work)
            throws Exception {
        String rules = trials.stream().map(trial -> trial.rule(restarted)).collect(Collectors.joining());
        NodeConfig config = NodeConfig.parse("rules", "destinations:\n  rules:\n" + rules)
                .withAssignment("node.data=" + data)
                .withAssignment("node.partitions=" + logs)
                .withAssignment("log.durability=os")
                .withAssignment("log.segment-size=16MiB")
                .withAssignment("listen.address=127.0.0.1:0")
                .withAssignment("kafka.address=127.0.0.1:0");
        try (Node node = Node.start(config);
                Connection opened =
                        new CorduroyConnectionFactory(node.listen() + "?routing=true&prefetch=0").createConnection()) {
            kafkaAddress = node.address(ListenerProtocol.KAFKA).orElseThrow();
            connection = opened;
            opened.start();
            work.run();
        }
    }

    /** A wrong cell does not stop the others. */
    private void forEach(List<Trial> trials, Predicate<Trial> which, Phase phase) {
        for (Trial trial : trials.stream().filter(which).toList()) {
            try {
                phase.run(trial);
            } catch (Exception | AssertionError e) {
                trials.remove(trial);
                wrong.add(trial.cell + ": " + String.valueOf(e).replaceAll("\\s+", " "));
                System.out.println("wrong: " + wrong.get(wrong.size() - 1));
            }
        }
    }
}
