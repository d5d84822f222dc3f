package io.corduroy.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.group.ConsumerHeartbeat;
import io.corduroy.protocol.group.GroupReader;
import io.corduroy.protocol.group.GroupRequest;
import io.corduroy.protocol.group.GroupWriter;
import io.corduroy.simulation.node.Mutant;
import io.corduroy.simulation.script.Mix;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

@DisabledIfSystemProperty(named = "seed", matches = SimulationTest.ANY_NUMBER)
@DisabledIfSystemProperty(named = "seeds", matches = SimulationTest.ANY_NUMBER)
@Tag("slow")
class ConsumerGroupSimulationTest {
    @Test
    void noPartitionHasTwoOwnersAndEveryGroupSettles() {
        Seeds runs = Seeds.run(
                LongStream.rangeClosed(1, 20L * SimulationTest.SCALE), seed -> Shape.mixed(seed, Mix.CONSUMERS));

        assertThat(runs.failures()).isEmpty();
        assertThat(List.of(
                        "partitions assigned by the coordinator",
                        "partitions taken from removed members",
                        "heartbeat responses lost",
                        "heartbeats with UNKNOWN_MEMBER_ID",
                        "consumer commits with NONE"))
                .allMatch(what -> runs.totals().of(what) > 0);
    }

    @Test
    void noticesASkippedRevocation() {
        Optional<String> first = LongStream.rangeClosed(1, 40)
                .mapToObj(seed ->
                        MutantsTest.violation(new Simulation(seed, 1, false, new SkipsRevocation(), Mix.CONSUMERS)))
                .filter(found -> found.contains("has the owners"))
                .findFirst();

        assertThat(first).isPresent();
    }

    /** Takes every heartbeat for a confirmation. */
    private static final class SkipsRevocation implements Mutant {
        @Override
        public void onCommand(
                ClientFrame.Command command, Consumer<ClientFrame.Command> partition, Consumer<ServerFrame> client) {
            partition.accept(command instanceof ClientFrame.GroupCall call ? changed(call) : command);
        }

        private static ClientFrame.GroupCall changed(ClientFrame.GroupCall call) {
            GroupRequest request = new GroupReader(call.request().slice()).request();
            if (request.operation() == GroupRequest.Operation.CONSUMER_HEARTBEAT) {
                request = ConsumerHeartbeat.of(request)
                        .withOwned(List.of())
                        .request(request.group(), request.generation(), request.member());
            }
            return new ClientFrame.GroupCall(call.partition(), call.requestId(), GroupWriter.encode(request));
        }
    }
}
