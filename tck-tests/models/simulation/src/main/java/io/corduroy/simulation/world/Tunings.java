package io.corduroy.simulation.world;

import io.corduroy.broker.BrokerConfig;
import io.corduroy.broker.tuning.Tuning;
import io.corduroy.client.engine.EngineTuning;
import io.corduroy.gateway.GatewayTuning;
import io.corduroy.log.LogConfig;
import io.corduroy.log.LogTuning;
import io.corduroy.replication.ReplicaConfig;
import io.corduroy.replication.ReplicaTuning;

/** Gives each module's configuration the {@link Thresholds} of a run. */
public final class Tunings {
    private Tunings() {}

    public static BrokerConfig broker(BrokerConfig given, Thresholds run) {
        return given.toBuilder()
                .tuning(new Tuning(each -> run.draw(each.name(), each.minimum(), each.standard())))
                .readAheadBytes(run.draw("readAheadBytes", 1, given.readAheadBytes()))
                .maxPendingBytes(run.draw("maxPendingBytes", 1, (int) given.maxPendingBytes()))
                .build();
    }

    public static LogConfig log(LogConfig given, Thresholds run) {
        LogTuning standard = LogTuning.DEFAULTS;
        int writeBehind = run.draw("writeBehindBytes", 0, (int) given.writeBehindBytes());
        // A log that a single record makes busy is never open for long.
        int unwritten = run.draw("maxUnwrittenBytes", given.maxRecordBytes(), (int)
                (given.maxUnwrittenBytes() - given.writeBehindBytes()));
        return given.withFlush(
                        (long) writeBehind + unwritten,
                        run.draw("maxFlushBytes", 1, given.maxFlushBytes()),
                        writeBehind)
                .withTuning(new LogTuning(
                        run.draw("scanBytes", 1, standard.scanBytes()),
                        run.draw("checkpointBufferBytes", Integer.BYTES, standard.checkpointBufferBytes()),
                        run.draw("maxOpenFiles", 0, standard.maxOpenFiles()),
                        run.draw("repairBytes", 500, standard.repairBytes()),
                        run.draw("checkpointStepBytes", 1 << 10, standard.checkpointStepBytes()),
                        run.draw("keptBatchBytes", 64, standard.keptBatchBytes()),
                        run.draw("maxCopies", 1, standard.maxCopies())));
    }

    public static ReplicaConfig replication(Thresholds run) {
        ReplicaConfig given = ReplicaConfig.standard();
        ReplicaTuning standard = given.tuning();
        int windowBytes = run.draw("windowBytes", 1, given.windowBytes());
        return new ReplicaConfig(
                given.leaseNs(),
                given.heartbeatNs(),
                windowBytes,
                Math.min(windowBytes, run.draw("maxAppendBytes", 1, given.maxAppendBytes())),
                given.keepBytes(),
                given.copyBytesPerSecond(),
                given.acknowledgesWritten(),
                new ReplicaTuning(
                        // A copy with a round trip for every few bytes would outlast the run.
                        run.draw("copyChunkBytes", 1 << 10, standard.copyChunkBytes()),
                        run.draw("copyChunksInFlight", 1, standard.copyChunksInFlight()),
                        run.draw("minWindowBytes", 1, standard.minWindowBytes()),
                        run.draw("maxCopyReads", 1, standard.maxCopyReads())));
    }

    public static EngineTuning engine(Thresholds run) {
        EngineTuning standard = EngineTuning.DEFAULTS;
        return new EngineTuning(
                run.draw("firstWindow", 1, standard.firstWindow()),
                run.draw("firstReadBytes", 1, standard.firstReadBytes()),
                run.draw("maxUnawaitedCloses", 0, standard.maxUnawaitedCloses()),
                run.draw("rememberedDestinations", 1, standard.rememberedDestinations()),
                run.draw("foreignTemporaries", 1, standard.foreignTemporaries()),
                run.draw("maxJoinedBytes", 200, standard.maxJoinedBytes()),
                run.draw("runBytes", 200, standard.runBytes()),
                run.draw("hoardedWindows", 1, standard.hoardedWindows()));
    }

    public static GatewayTuning gateway(Thresholds run) {
        GatewayTuning standard = GatewayTuning.DEFAULTS;
        return new GatewayTuning(
                run.draw("maxInTransit", 1, standard.maxInTransit()),
                run.draw("maxInTransitBytes", 1, standard.maxInTransitBytes()),
                // Reading resumes at half of these, and a subscription may wait for a commit that is still unread.
                run.draw("maxCalls", 2, standard.maxCalls()),
                run.draw("maxLookups", 2, standard.maxLookups()),
                run.draw("maxSendBytes", 1, standard.maxSendBytes()));
    }
}
