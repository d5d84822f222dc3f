package io.corduroy.simulation;

import io.corduroy.broker.ReplicationStatus;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.storage.LogFile;
import io.corduroy.log.storage.Storage;
import io.corduroy.replication.PeerMessage;
import io.corduroy.replication.PeerMessage.AppendAnswer;
import io.corduroy.replication.PeerMessage.AppendRequest;
import io.corduroy.replication.PeerMessage.VoteAnswer;
import io.corduroy.simulation.cluster.ClusterMutant;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.BiFunction;

/** Nodes of a cluster that do more than the others have agreed to. */
final class ClusterMutants {

    private ClusterMutants() {}

    /** What an engine hears of its log's replicas; as it should be, unless it is overridden. */
    private static class Hearsay implements ReplicationStatus {
        final ReplicationStatus right;
        final PartitionLog log;

        Hearsay(ReplicationStatus right, PartitionLog log) {
            this.right = right;
            this.log = log;
        }

        @Override
        public long commitPosition() {
            return right.commitPosition();
        }

        @Override
        public int level() {
            return right.level();
        }

        @Override
        public boolean mayDispatch() {
            return right.mayDispatch();
        }

        @Override
        public Optional<ByteBuffer> history(long appliedPosition, long firstPosition) {
            return right.history(appliedPosition, firstPosition);
        }
    }

    private static ClusterMutant hearing(BiFunction<ReplicationStatus, PartitionLog, ReplicationStatus> wrong) {
        return new ClusterMutant() {
            @Override
            public ReplicationStatus replication(ReplicationStatus right, PartitionLog log) {
                return wrong.apply(right, log);
            }
        };
    }

    static ClusterMutant confirmsWhatNoOtherConsumerHas() {
        return hearing((right, log) -> new Hearsay(right, log) {
            @Override
            public long commitPosition() {
                return right.mayDispatch() ? log.fsyncedPosition() : right.commitPosition();
            }
        });
    }

    static ClusterMutant appliesWhatMayBeTakenBack() {
        return hearing((right, log) -> new Hearsay(right, log) {
            @Override
            public long commitPosition() {
                return right.mayDispatch() ? right.commitPosition() : log.writtenPosition();
            }
        });
    }

    static ClusterMutant dispatchesWithoutALease() {
        return hearing((right, log) -> new Hearsay(right, log) {
            @Override
            public boolean mayDispatch() {
                return true;
            }
        });
    }

    static ClusterMutant keepsNoHistoryInCheckpoints() {
        return hearing((right, log) -> new Hearsay(right, log) {
            @Override
            public Optional<ByteBuffer> history(long appliedPosition, long firstPosition) {
                return Optional.empty();
            }
        });
    }

    private static ClusterMutant saying(BiFunction<PeerMessage, PartitionLog, PeerMessage> wrong) {
        return new ClusterMutant() {
            @Override
            public PeerMessage said(PeerMessage right, PartitionLog log) {
                return wrong.apply(right, log);
            }
        };
    }

    static ClusterMutant acknowledgesWhatItHasNotFsynced() {
        return saying((said, log) -> said instanceof AppendAnswer response && response.matches()
                ? new AppendAnswer(
                        response.epoch(),
                        true,
                        log.endPosition(),
                        response.fsyncedPosition(),
                        response.tryEpoch(),
                        response.tryPosition(),
                        response.sentNs(),
                        response.disk())
                : said);
    }

    static ClusterMutant announcesWhatIsNotCommitted() {
        return saying((said, log) -> said instanceof AppendRequest request
                ? new AppendRequest(
                        request.epoch(),
                        request.position(),
                        request.previousEpoch(),
                        request.batches(),
                        request.endPosition(),
                        request.fsyncedPosition(),
                        request.sentNs())
                : said);
    }

    static ClusterMutant votesForEveryCandidate() {
        return saying((said, log) -> said instanceof VoteAnswer response
                ? new VoteAnswer(
                        response.asked(),
                        response.asked(),
                        response.preVote(),
                        true,
                        response.lastEpoch(),
                        response.endPosition(),
                        response.disk(),
                        response.candidate())
                : said);
    }

    static ClusterMutant keepsItsClientsWhenItResigns() {
        return new ClusterMutant() {
            @Override
            public boolean sendsClientsAway() {
                return false;
            }
        };
    }

    static ClusterMutant fsyncsNothing() {
        return new ClusterMutant() {
            @Override
            public Storage storage(Storage right) {
                return DiskMutants.fsyncsNothing().storage(right);
            }
        };
    }

    static ClusterMutant fsyncsNoVotes() {
        return new ClusterMutant() {
            @Override
            public Storage storage(Storage right) {
                return new ForgetsVotes(right);
            }
        };
    }

    private static final class ForgetsVotes extends WrongDisk {
        ForgetsVotes(Storage right) {
            super(right);
        }

        @Override
        WrongDisk within(Storage directory) {
            return new ForgetsVotes(directory);
        }

        @Override
        void fsync(LogFile file) throws IOException {
            if (!file.name().startsWith("promise")) {
                super.fsync(file);
            }
        }
    }
}
