package io.corduroy.simulation.mirror;

import io.corduroy.broker.state.offline.OfflineLog;
import io.corduroy.broker.state.offline.PromotedCut;
import io.corduroy.broker.state.offline.StrandedMessages;
import io.corduroy.log.sim.SimulatedDisk;
import io.corduroy.log.storage.LogFile;
import io.corduroy.simulation.history.TestMessage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Checks that each confirmed message that still waits at a source is either at its promoted mirror or exported, and not both. */
final class ExportCheck {
    private ExportCheck() {}

    static void run(
            Environment environment,
            WorkHistory history,
            List<OfflineLog> source,
            SimulatedDisk promoted,
            Set<Work.Message> delivered)
            throws IOException {
        StrandedMessages stranded = new StrandedMessages(source, cutOf(promoted));
        Set<Work.Message> exported = new HashSet<>();
        for (StrandedMessages.Target target : stranded.targets()) {
            for (StrandedMessages.Found found : stranded.of(target)) {
                Work.Message message = history.messages.get(
                        Math.toIntExact(TestMessage.numberOf(found.read().message())));
                if (!exported.add(message) || delivered.contains(message)) {
                    environment.world().violated(message + " would arrive twice after the import");
                } else if (message.sentIn.aborted
                        || message.sentIn.requestedUs == Work.NEVER
                        || message.consumers.stream().anyMatch(work -> work.knownUs != Work.NEVER)) {
                    environment.world().violated(message + " is exported, but was not committed or is acknowledged");
                }
            }
        }
        for (Work.Message message : history.messages) {
            if (message.sentIn.knownUs != Work.NEVER
                    && message.consumers.stream().allMatch(work -> work.aborted)
                    && !delivered.contains(message)
                    && !exported.contains(message)) {
                environment.world().violated(message + " is neither at the promoted site nor exported");
            }
        }
        environment.totals().add("stranded messages", exported.size());
    }

    private static PromotedCut cutOf(SimulatedDisk promoted) throws IOException {
        try (LogFile file = promoted.storage().open(PromotedCut.FILE)) {
            ByteBuffer bytes = ByteBuffer.allocate((int) file.size());
            file.read(0, bytes);
            return PromotedCut.decode(bytes.flip());
        }
    }
}
