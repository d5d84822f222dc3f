package io.corduroy.simulation;

import io.corduroy.client.engine.SeenHistories;
import io.corduroy.log.storage.LogFile;
import io.corduroy.log.storage.Storage;
import io.corduroy.protocol.mirror.Cut;
import io.corduroy.protocol.mirror.Fence;
import io.corduroy.protocol.mirror.LogEnd;
import io.corduroy.protocol.mirror.MirrorRequest;
import io.corduroy.simulation.mirror.MirrorMutant;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Mirrors and sources that break one rule each. */
final class MirrorMutants {

    private MirrorMutants() {}

    /** As without the hold: the last log ends where it did in the cut before. */
    static MirrorMutant endsLogsAtDifferentMoments() {
        return new MirrorMutant() {
            private final Map<Long, LogEnd> earlier = new HashMap<>();

            @Override
            public Cut cut(Cut right) {
                LogEnd last = right.logs().get(right.logs().size() - 1);
                LogEnd before = earlier.put(last.logId(), last);
                return before == null || before.pinned() || right.hasPinnedLogs()
                        ? right
                        : changed(right, end -> end.equals(last) ? before : end);
            }
        };
    }

    /** Each cut is consistent, but older than its time says. */
    static MirrorMutant storesTheCutBefore() {
        return new MirrorMutant() {
            private Optional<Cut> earlier = Optional.empty();

            @Override
            public Cut cut(Cut right) {
                Cut given = earlier.filter(cut -> !cut.hasPinnedLogs() && !right.hasPinnedLogs())
                        .orElse(right);
                earlier = Optional.of(right);
                return given;
            }
        };
    }

    static MirrorMutant storesACutWithoutFsyncingTheLogs() {
        return new MirrorMutant() {
            @Override
            public Storage storage(Storage right) {
                return new LazyLogs(right);
            }
        };
    }

    private static final class LazyLogs extends WrongDisk {
        LazyLogs(Storage right) {
            super(right);
        }

        @Override
        WrongDisk within(Storage directory) {
            return new LazyLogs(directory);
        }

        @Override
        void fsync(LogFile file) throws IOException {
            if (!file.name().endsWith(".log")) {
                file.fsync();
            }
        }
    }

    /** The mirror believes in a fence that the source never got. */
    static MirrorMutant switchesWithoutAFence() {
        return new MirrorMutant() {
            private long attempt = Fence.NONE;

            @Override
            public MirrorRequest request(MirrorRequest right) {
                if (right instanceof MirrorRequest.BeginSwitch begin) {
                    attempt = begin.attempt();
                }
                return right instanceof MirrorRequest.BeginSwitch || right instanceof MirrorRequest.DecideSwitch
                        ? new MirrorRequest.Release(0)
                        : right;
            }

            @Override
            public Cut cut(Cut right) {
                return changed(
                        right,
                        end -> new LogEnd(
                                end.partition(),
                                end.logId(),
                                end.restoreNumber(),
                                end.level(),
                                end.position(),
                                attempt,
                                end.pinned()));
            }
        };
    }

    static MirrorMutant neverLiftsItsFence() {
        return new MirrorMutant() {
            @Override
            public MirrorRequest request(MirrorRequest right) {
                return right instanceof MirrorRequest.Unfence ? new MirrorRequest.Release(0) : right;
            }
        };
    }

    private static Cut changed(Cut cut, UnaryOperator<LogEnd> change) {
        List<LogEnd> logs = cut.logs().stream().map(change).toList();
        return new Cut(cut.id(), cut.hashModulus(), cut.active(), cut.created(), logs);
    }

    static MirrorMutant hasClientsThatForgetThePromotion() {
        return new MirrorMutant() {
            @Override
            public SeenHistories histories(SeenHistories right) {
                return new SeenHistories(new HashMap<>());
            }
        };
    }
}
