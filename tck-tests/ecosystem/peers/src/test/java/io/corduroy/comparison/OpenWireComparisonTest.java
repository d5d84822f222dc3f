package io.corduroy.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.features.Broker;
import io.corduroy.features.Brokers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.activemq.ActiveMQXAConnectionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Makes the calls of {@link JmsComparisonTest} through Classic's client, on Corduroy and on Classic. */
@Tag("full")
class OpenWireComparisonTest {
    private static final Path PAGE = Path.of("../../../docs/openwire.md");
    private static final Path RESULTS = Path.of("target/openwire-comparison.txt");

    private record Difference(Call call, String corduroy, String classic) {
        boolean isIn(Manual manual) {
            return manual.explainsFor("Classic", call.name(), corduroy, classic);
        }

        @Override
        public String toString() {
            return call.name() + " | " + corduroy + " | " + classic;
        }
    }

    @Test
    void theManualListsEveryDifference(@TempDir Path directory) throws Exception {
        List<Call> calls = JmsComparisonTest.calls(System.getProperty("comparison.only", ""));
        List<String> page = Files.readAllLines(PAGE);
        Manual ofListener = new Manual(page.subList(page.indexOf("### Single calls"), page.size()));
        Manual ofSelectors = new Manual(Files.readAllLines(JmsComparisonTest.ROWS));
        Predicate<Difference> unexplained =
                each -> !each.isIn(each.call().name().startsWith("selector ") ? ofSelectors : ofListener);
        List<Difference> differences = new ArrayList<>();

        try (Broker corduroy = Brokers.openWire();
                Broker classic = Brokers.classic(directory);
                Provider ours = new Provider(corduroy, corduroy::factory, ActiveMQXAConnectionFactory::new);
                Provider peer = new Provider(classic, classic::factory, ActiveMQXAConnectionFactory::new)) {
            differences.addAll(compare(ours, peer, calls, JmsComparisonTest.FIRST_WAIT_MS));
            for (long waitMs : JmsComparisonTest.LATER_WAITS_MS) {
                List<Difference> doubtful =
                        differences.stream().filter(unexplained).toList();
                differences.removeAll(doubtful);
                differences.addAll(compare(
                        ours, peer, doubtful.stream().map(Difference::call).toList(), waitMs));
            }
        }

        Files.write(RESULTS, differences.stream().map(Difference::toString).toList());
        System.out.printf("%d calls; %d differ from Classic%n", calls.size(), differences.size());
        assertThat(calls).isNotEmpty();
        assertThat(differences.stream().filter(unexplained))
                .as("differences without a row (call | Corduroy | Classic)")
                .isEmpty();
    }

    private static List<Difference> compare(Provider ours, Provider peer, List<Call> calls, long waitMs)
            throws Exception {
        Future<List<String>> onPeer = peer.start(calls, waitMs);
        List<String> corduroy = ours.start(calls, waitMs).get();
        List<String> classic = onPeer.get();
        return IntStream.range(0, calls.size())
                .filter(i -> !corduroy.get(i).equals(classic.get(i)))
                .mapToObj(i -> new Difference(calls.get(i), corduroy.get(i), classic.get(i)))
                .toList();
    }
}
