package io.corduroy.simulation.node;

import io.corduroy.log.CorruptLogException;
import io.corduroy.log.LogFullException;
import io.corduroy.log.sim.DiskFault;
import io.corduroy.log.sim.SimulatedDisk;
import io.corduroy.simulation.history.Totals;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.World;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Disk faults that do not stop the machine: a temporarily full disk, and failing fsyncs. */
public final class DiskTrouble {

    /** The longest duration extends into the calm phase, so that consumers run on the reserve or wait. */
    private static final List<Long> FULL_US = List.of(100_000L, 3_000_000L, 30_000_000L);

    private static final long SOON_US = 5_000_000;

    /** Ends the name of the spare that reserves the space of a sparse segment. */
    private static final String STANDBY = ".standby.tmp";

    /** The move to the standby and the flush after it take about so many disk operations. */
    private static final int OPERATIONS_OF_A_MOVE = 6;

    private static final String TEMPORARY = ".tmp";

    private final World world;
    private final SimulatedDisk disk;
    private final Totals totals;
    private final Chance chance;
    private boolean full;
    private long freeSinceUs = -SOON_US;
    private int fsyncsToFail;
    private boolean hasFailed;
    private boolean readOnly;
    private Consumer<String> whenChanged = path -> {};
    private BooleanSupplier mayAim = () -> false;

    /** The files that were created as sparse segments. */
    private final Set<String> sparse = new HashSet<>();

    /**
     * @param name a unique name for the disk
     */
    public DiskTrouble(World world, SimulatedDisk disk, Totals totals, String name) {
        this.world = world;
        this.disk = disk;
        this.totals = totals;
        chance = world.chance(name + " trouble");
        disk.setFault(this::before);
        disk.setSparseFiles(!world.chance(name + " file system").oneIn(4));
    }

    /** Leaves little or no free space for a while. */
    public void fill() {
        if (!full) {
            fill(chance.oneIn(2) ? 0 : chance.between(0L, 128L << 10), chance.pick(FULL_US));
        }
    }

    private void fill(long room, long longestUs) {
        full = true;
        disk.setCapacityBytes(disk.usedBytes() + room);
        totals.count("full disks");
        world.note("disk full", room, room);
        world.after(chance.between(10_000L, longestUs), this::free);
    }

    /** Leaves no space until {@link #free}, whatever is deleted. */
    public void fillUp() {
        full = true;
        disk.setCapacityBytes(0);
    }

    /** Makes every change fail, or succeed again. */
    public void setReadOnly(boolean isReadOnly) {
        readOnly = isReadOnly;
        hasFailed |= isReadOnly;
    }

    public boolean isReadOnly() {
        return readOnly;
    }

    /** Sets the observer of every operation that changes the disk. */
    public void whenChanged(Consumer<String> observer) {
        whenChanged = observer;
    }

    private void before(DiskFault.Operation operation, String path) throws IOException {
        if (operation != DiskFault.Operation.READ && operation != DiskFault.Operation.OPEN) {
            whenChanged.accept(path);
            if (readOnly) {
                throw new IOException("simulated read-only file system: " + path);
            }
        }
        watchSparseSegments(operation, path);
        boolean fsyncs = operation == DiskFault.Operation.FSYNC || operation == DiskFault.Operation.FSYNC_DIRECTORY;
        if (fsyncs && fsyncsToFail > 0) {
            fsyncsToFail--;
            hasFailed = true;
            totals.count("failed forces");
            world.note("failed to force", path, path.hashCode());
            throw new IOException("simulated input/output error: force of " + path);
        }
    }

    /** A sparse segment lasts for a few flushes, so faults would rarely meet one by chance. */
    public void aimAtSparseSegments(BooleanSupplier calm) {
        mayAim = () -> !calm.getAsBoolean();
    }

    /** The disk fills up just before a write to a sparse segment, and crashes meet its creation and its move to the standby. */
    private void watchSparseSegments(DiskFault.Operation operation, String path) {
        if (operation == DiskFault.Operation.CREATE && path.endsWith(".log" + TEMPORARY)) {
            totals.count("sparse segments");
            sparse.add(path.substring(0, path.length() - TEMPORARY.length()));
            crashOneIn(6, 4 * OPERATIONS_OF_A_MOVE);
        } else if (operation == DiskFault.Operation.OPEN && path.endsWith(STANDBY)) {
            totals.count("sparse segments moved on a full disk");
            sparse.remove(path.substring(0, path.length() - STANDBY.length()));
            crashOneIn(2, OPERATIONS_OF_A_MOVE);
        } else if (operation == DiskFault.Operation.WRITE && sparse.contains(path)) {
            if (!full && mayAim.getAsBoolean() && chance.oneIn(3)) {
                fill(0, chance.oneIn(4) ? chance.pick(FULL_US) : FULL_US.get(0));
            }
            crashOneIn(12, OPERATIONS_OF_A_MOVE);
        }
    }

    private void crashOneIn(int times, int mostOperations) {
        if (mayAim.getAsBoolean() && chance.oneIn(times)) {
            disk.crashAfter(chance.between(0, mostOperations));
        }
    }

    /** Call it before a process starts. */
    public void countSparseSegments() {
        if (disk.files().stream().anyMatch(file -> file.endsWith(STANDBY))) {
            totals.count("sparse segments recovered");
        }
    }

    /** Makes the next fsyncs fail, so their data may never become durable. */
    public void failFsyncs() {
        fsyncsToFail = chance.between(1, 3);
    }

    /** Cancels pending fsync failures. */
    public void repair() {
        fsyncsToFail = 0;
    }

    /** Whether a fault of this disk explains a failure. A full disk explains a refused write, but no damage and no other exception. */
    public boolean explains(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof CorruptLogException) {
                return hasFailed;
            }
            if (cause instanceof IOException || cause instanceof LogFullException) {
                return isToBlame();
            }
        }
        return false;
    }

    /** Whether the disk has ever failed or been full. */
    public boolean isToBlame() {
        return hasFailed || full || freeSinceUs > 0;
    }

    public boolean isFull() {
        return full;
    }

    /** Whether the disk is full, or was a moment ago. */
    public boolean isRecent() {
        return full || world.nowUs() - freeSinceUs < SOON_US;
    }

    public void free() {
        freeSinceUs = world.nowUs();
        full = false;
        disk.setCapacityBytes(Long.MAX_VALUE);
        world.note("disk free", "again", 0);
    }
}
