package io.corduroy.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.openwire.wire.Command.MessageAck;
import io.corduroy.protocol.frame.ClientFrame.Credit;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.simulation.gateway.GatewayMutant;
import io.corduroy.simulation.script.Mix;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

/** The gateway keeps invariants 14 to 16, and the checks notice when it does not. */
@DisabledIfSystemProperty(named = "seed", matches = SimulationTest.ANY_NUMBER)
@Tag("slow")
class GatewaySimulationTest {
    @Test
    void keepsItsInvariants() {
        Seeds runs = Seeds.run(
                LongStream.rangeClosed(1, 60L * SimulationTest.SCALE), seed -> Shape.mixed(seed, Mix.GATEWAY));

        assertThat(runs.failures()).isEmpty();
        assertThat(List.of(
                        "jobs consumed AUTO",
                        "jobs consumed CLIENT",
                        "jobs consumed TRANSACTED",
                        "jobs consumed XA",
                        "rollbacks XA",
                        "jobs within a range that does not name them",
                        "jobs unseen at a close",
                        "dead jobs",
                        "announcements",
                        "commits beside a wildcard",
                        "gateways stopped",
                        "gateways killed",
                        "orderly restarts",
                        "sockets cut",
                        "sockets paused",
                        "queries between gateways"))
                .allMatch(what -> runs.totals().of(what) > 0);
    }

    /** A socket is lost while a message waits in the gateway; a pulling consumer awaits a rolled-back branch's message. */
    @Test
    void keepsThemInRareSchedules() {
        assertThat(Seeds.run(LongStream.of(1789, 1904, 1877), seed -> Shape.mixed(seed, Mix.GATEWAY))
                        .failures())
                .isEmpty();
    }

    @Test
    void aSeedRepeatsItsRun() {
        assertThat(eventsOf(3)).isEqualTo(eventsOf(3));
    }

    private static long eventsOf(long seed) {
        return new GatewaySimulation(seed, 4, false, GatewayMutant.NONE)
                .run()
                .world()
                .eventCount();
    }

    @Test
    void noticesThatARangeConsumesAllThatWasDispatchedWithinIt() {
        assertNoticed("invariant 14", new GatewayMutant() {
            @Override
            public MessageAck toGateway(MessageAck ack, int between) {
                return new MessageAck(
                        ack.commandId(),
                        ack.responseRequired(),
                        ack.transactionId(),
                        ack.consumerId(),
                        ack.kind(),
                        ack.firstMessageId(),
                        ack.lastMessageId(),
                        between,
                        null);
            }
        });
    }

    @Test
    void noticesThatAStoppingNodeLeavesItsConnections() {
        assertNoticed("invariant 15", new GatewayMutant() {
            @Override
            public boolean stopsInOrder() {
                return false;
            }
        });
    }

    @Test
    void noticesThatEachQueuePartitionAlwaysHasCredit() {
        assertNoticed("invariant 16", new GatewayMutant() {
            @Override
            public Frame toBroker(Frame frame) {
                return frame instanceof Credit credit && credit.add() == 0
                        ? new Credit(credit.partition(), credit.consumerId(), 1, credit.byteLimit(), credit.withdrawn())
                        : frame;
            }
        });
    }

    private static void assertNoticed(String invariant, GatewayMutant mutant) {
        assertThat(LongStream.rangeClosed(1, 300)
                        .mapToObj(seed -> MutantsTest.violation(new GatewaySimulation(seed, 4, false, mutant)))
                        .anyMatch(violation -> violation.contains(invariant)))
                .isTrue();
    }
}
