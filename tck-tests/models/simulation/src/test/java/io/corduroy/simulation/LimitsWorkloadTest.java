package io.corduroy.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.simulation.node.Mutant;
import io.corduroy.simulation.script.Mix;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

/** A byte limit drops and refuses messages only when it is exceeded, and the workload notices a node that does so earlier. */
@DisabledIfSystemProperty(named = "seed", matches = SimulationTest.ANY_NUMBER)
@DisabledIfSystemProperty(named = "seeds", matches = SimulationTest.ANY_NUMBER)
@Tag("slow")
class LimitsWorkloadTest {

    @Test
    void limitsHoldThroughFaults() {
        Seeds runs =
                Seeds.run(LongStream.rangeClosed(1, 8L * SimulationTest.SCALE), seed -> Shape.mixed(seed, Mix.LIMITS));

        assertThat(runs.failures()).isEmpty();
        assertThat(runs.totals().of("messages dropped at max-bytes")).isPositive();
        assertThat(runs.totals().of("sends refused at max-bytes")).isPositive();
    }

    @Test
    void noticesALimitThatActsTooEarly() {
        Mutant halvesLimits = new Mutant() {
            @Override
            public void onCommand(
                    ClientFrame.Command command,
                    Consumer<ClientFrame.Command> partition,
                    Consumer<ServerFrame> client) {
                if (!(command instanceof ClientFrame.Admin admin)) {
                    partition.accept(command);
                    return;
                }
                Map<String, String> arguments = new TreeMap<>(admin.arguments());
                arguments.computeIfPresent(
                        "max-bytes",
                        (key, size) -> size.endsWith("B") ? Long.parseLong(size.replace("B", "")) / 2 + "B" : size);
                partition.accept(new ClientFrame.Admin(admin.partition(), admin.requestId(), admin.verb(), arguments));
            }
        };

        assertThat(MutantsTest.violation(new Simulation(1, 1, false, halvesLimits, Mix.LIMITS)))
                .contains("with max-bytes=");
    }
}
