package io.corduroy.server.mirror;

import io.corduroy.broker.access.AccessPolicy;
import io.corduroy.broker.record.ClusterLevel;
import io.corduroy.broker.state.offline.OfflineLog;
import io.corduroy.broker.state.offline.PromotedCut;
import io.corduroy.broker.storage.IncompleteBranches;
import io.corduroy.broker.storage.PromotionKind;
import io.corduroy.broker.storage.RestoredLog;
import io.corduroy.log.LogRepair;
import io.corduroy.log.OpenedLog;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.ReceivedCopy;
import io.corduroy.log.storage.DiskFullException;
import io.corduroy.log.storage.Storage;
import io.corduroy.protocol.mirror.Cut;
import io.corduroy.protocol.mirror.LogEnd;
import io.corduroy.protocol.value.BranchId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A mirror's directory: its logs, and the cut that they all reach. Storing a cut is the only commit point. Whatever a
 * crash leaves beyond it is discarded, and a copy that it names is installed. All methods block on the disk, and after an
 * {@link IOException} the directory has to be opened again.
 */
public final class MirrorStore implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(MirrorStore.class);

    private final Storage directory;
    private final IntFunction<LogSettings> settings;
    private final List<MirrorLog> logs = new ArrayList<>();
    private StoredCut stored;

    private MirrorStore(Storage directory, IntFunction<LogSettings> settings, StoredCut stored) {
        this.directory = directory;
        this.settings = settings;
        this.stored = stored;
    }

    /**
     * Reads the stored cut of a locked directory, or begins an empty mirror.
     *
     * @param settings for a number of partitions
     * @param newId supplies a random positive number
     */
    public static MirrorStore open(Storage directory, IntFunction<LogSettings> settings, LongSupplier newId)
            throws IOException {
        directory.fsyncDirectory(); // a killed process may have left a cut that is visible but not durable
        StoredCut stored = StoredCut.read(directory).orElse(null);
        if (stored == null) {
            stored = StoredCut.none(newId.getAsLong());
            stored.write(directory);
        }
        MirrorStore store = new MirrorStore(directory, settings, stored);
        store.installCopies();
        return store;
    }

    public StoredCut stored() {
        return stored;
    }

    /** The access policy that the open logs have applied. Partition 1 has every change first. */
    public AccessPolicy policy() {
        return logs.isEmpty() ? AccessPolicy.NONE : log(1).policy();
    }

    // Following

    /** Opens the logs at the stored cut. */
    void follow(long nowMs) throws IOException {
        openLogs(false, nowMs);
    }

    private void openLogs(boolean endAtCut, long nowMs) throws IOException {
        if (stored.exists()) {
            LogSettings fitted = settings.apply(stored.cut().created());
            for (LogEnd end : stored.cut().logs()) {
                logs.add(new MirrorLog(
                        end.partition(),
                        open(end, endAtCut, fitted),
                        transientDirectory(end.partition()),
                        fitted,
                        nowMs));
            }
        }
        apply(nowMs);
    }

    private OpenedLog open(LogEnd end, boolean endsAtCut, LogSettings fitted) throws IOException {
        Storage files = logDirectory(end.partition());
        OpenedLog opened = endsAtCut
                ? PartitionLog.open(files, fitted.durable())
                : LogRepair.openUpTo(files, fitted.durable(), end.position());
        if (opened.log().endPosition() != end.position()) {
            opened.log().close();
            throw new IOException(files.location() + " is damaged: it ends at position "
                    + opened.log().endPosition() + ", expected " + end.position()
                    + ". Start the mirror with an empty directory");
        }
        return opened;
    }

    Storage logDirectory(int partition) throws IOException {
        return directory.directory("partition-" + partition);
    }

    private Storage transientDirectory(int partition) throws IOException {
        return directory.directory("transient-" + partition);
    }

    MirrorLog log(int partition) {
        return logs.get(partition - 1);
    }

    /** The next source may be another server. */
    void onDisconnected() {
        logs.forEach(log -> log.isCompared = false);
    }

    /** Checks all that a cut says about its history. The transfer then compares the last batches. */
    void requireContinuedBy(Cut next) throws IOException {
        for (LogEnd end : next.logs()) {
            if (end.level() > ClusterLevel.NEWEST) {
                throw new IOException("the source is at cluster level " + end.level()
                        + ", and this release reads up to " + ClusterLevel.NEWEST + "; upgrade the mirror");
            }
        }
        if (stored.exists() && (next.hashModulus() != stored.cut().hashModulus() || next.created() < logs.size())) {
            throw new HistoriesDifferException(
                    next.created() < logs.size()
                            ? "it has " + next.created() + " partitions, and the mirror has " + logs.size()
                            : "it was created with " + next.hashModulus() + " partitions, and the mirrored one with "
                                    + stored.cut().hashModulus());
        }
        for (MirrorLog log : logs) {
            LogEnd own = stored.cut().logs().get(log.partition - 1);
            LogEnd end = next.logs().get(log.partition - 1);
            if (end.logId() != own.logId()) {
                throw new HistoriesDifferException("partition " + log.partition + " has another log ID");
            } else if (end.position() < log.endPosition()) {
                throw new HistoriesDifferException("partition " + log.partition + " ends at position " + end.position()
                        + ", before the mirror's " + log.endPosition());
            } else if (end.restoreNumber() != own.restoreNumber()) {
                if (end.pinned() || log.lastBatch().isEmpty()) {
                    throw new HistoriesDifferException("partition " + log.partition + " was restored or recovered");
                }
                log.isCompared = false; // the restore may have lost nothing that the mirror has
            }
        }
    }

    /** Stores a cut whose batches are appended, and whose copies are complete. */
    void store(Cut cut, long askedMs, long nowMs) throws IOException, TransferException {
        for (MirrorLog log : logs) {
            log.fsync();
        }
        for (LogEnd end : cut.logs()) {
            if (end.pinned()) {
                logDirectory(end.partition()).fsyncDirectory();
            }
        }
        StoredCut next = new StoredCut(stored.mirror(), askedMs, cut);
        try {
            next.write(directory);
        } catch (DiskFullException e) {
            if (!StoredCut.read(directory).orElseThrow().equals(stored)) {
                throw e; // the file was replaced, perhaps not durably
            }
            throw new TransferException("the mirror's disk is full", e);
        }
        stored = next;
        if (cut.hasPinnedLogs()) {
            close(); // all of them, since the heap is divided anew if there are more
            installCopies();
            openLogs(true, nowMs);
        } else {
            logs.forEach(MirrorLog::onCutStored);
        }
    }

    /** Keeps the age of the stored cut when the wall clock is set back. */
    void dateBack(long byMs) throws IOException {
        if (!stored.exists()) {
            return;
        }
        try {
            new StoredCut(stored.mirror(), stored.timeMs() - byMs, stored.cut()).write(directory);
        } catch (DiskFullException e) {
            LOG.warn(
                    "the clock was set back, and the disk is too full to correct the time of the recovery point: ms={}",
                    byMs,
                    e);
        }
        stored = StoredCut.read(directory).orElseThrow();
    }

    private void installCopies() throws IOException {
        if (stored.cut().hasPinnedLogs()) {
            for (LogEnd end : stored.cut().logs()) {
                if (end.pinned()) {
                    ReceivedCopy.installRecorded(logDirectory(end.partition()));
                }
            }
            stored = stored.installed();
            stored.write(directory);
        }
    }

    /** Applies the stored cut to every log, and does the maintenance that is due. */
    void apply(long nowMs) throws IOException {
        for (MirrorLog log : logs) {
            log.apply(nowMs);
        }
    }

    // Promotion

    /**
     * Makes the logs those of a standalone server at the stored cut, which must exist. Until the caller has marked the
     * directory as a server's, a crash undoes this.
     */
    public void promote(PromotionKind kind, long nowMs) throws IOException {
        Optional<IncompleteBranches> branches =
                kind == PromotionKind.SWITCH ? Optional.empty() : Optional.of(recordLosses(nowMs));
        boolean endAtCut = !logs.isEmpty() && logs.stream().allMatch(MirrorLog::endsAtCut);
        close();
        LogSettings fitted = settings.apply(stored.cut().created());
        for (LogEnd end : stored.cut().logs()) {
            Set<BranchId> incomplete =
                    branches.map(found -> found.of(end.partition())).orElse(Set.of());
            OpenedLog opened = open(end, endAtCut, fitted);
            try {
                RestoredLog.promote(opened, kind, incomplete, nowMs);
            } finally {
                opened.log().close();
            }
            transientDirectory(end.partition()); // a directory without it is taken for a backup
        }
    }

    /** Records what the cut lacks. After a switch that is nothing: clients resume, and complete their prepares. */
    private IncompleteBranches recordLosses(long nowMs) throws IOException {
        if (logs.isEmpty()) {
            follow(nowMs);
        }
        IncompleteBranches branches = new IncompleteBranches();
        List<OfflineLog> site = new ArrayList<>();
        for (MirrorLog log : logs) {
            site.add(log.atCut(nowMs));
        }
        site.forEach(log -> branches.add(log.state()));
        branches.warnOfSuspects();
        try {
            directory.replace(
                    PromotedCut.FILE,
                    PromotedCut.of(site, branches.all(), nowMs).encode());
        } catch (IOException e) { // serving clients comes first
            LOG.error(
                    "cannot write the file {}, so \"corduroy mirror export\" cannot be used after this promotion",
                    PromotedCut.FILE,
                    e);
        }
        return branches;
    }

    /** Closes the logs, but not the directory. */
    @Override
    public void close() throws IOException {
        for (MirrorLog log : logs) {
            log.close();
        }
        logs.clear();
    }
}
