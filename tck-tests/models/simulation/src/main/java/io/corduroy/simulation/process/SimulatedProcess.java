package io.corduroy.simulation.process;

import io.corduroy.client.engine.Completion;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.server.admin.InternalClients;
import io.corduroy.server.link.ClientAcceptor;
import io.corduroy.server.partition.DiskTasks;
import io.corduroy.server.partition.DiskThreads;
import io.corduroy.server.partition.PartitionRouter;
import io.corduroy.server.partition.ReadMemory;
import io.corduroy.server.partition.StripedDiskTasks;
import io.corduroy.simulation.network.LinkEnd;
import io.corduroy.simulation.network.SimulatedLink;
import io.corduroy.simulation.script.AdminDesk;
import io.corduroy.simulation.script.OpenCalls;
import io.corduroy.simulation.world.ScheduledEvent;
import io.corduroy.simulation.world.World;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** The loops, disk threads and client links of a server's process. It runs no events while it is suspended or after it has died. */
public abstract class SimulatedProcess implements AdminDesk {

    protected final World world;
    private final List<SimulatedLoop> loops = new ArrayList<>();
    private final List<NodeLink> links = new ArrayList<>();
    private final Queue<Runnable> whenAwake = new ArrayDeque<>();
    private final OpenCalls calls = new OpenCalls();
    private @Nullable InternalClients internal;
    private @Nullable SimulatedLoop loopAtWork;
    private @Nullable SimulatedDiskThread diskAtWork;
    private List<DiskTasks> flushing = List.of();
    private int accepted;
    private boolean asleep;
    private boolean dead;

    protected SimulatedProcess(World world) {
        this.world = world;
    }

    /** The monotonic clock. */
    protected abstract long nowNs();

    /** Converts a duration on that clock to world time. */
    protected abstract long worldUs(long ms);

    /** The duration of the next turn of a loop. */
    protected abstract long turnUs();

    /** The latency of the next disk operation. */
    protected abstract long diskTakesUs();

    /** Runs a task of any thread, and handles what it throws. */
    protected abstract void run(Runnable task);

    // Links

    /** Passes a client's link to the server. */
    protected final LinkEnd accept(SimulatedLink.Side side, ClientAcceptor acceptor) {
        NodeLink link = new NodeLink(this, loopFor(++accepted), side, acceptor);
        links.add(link);
        if (asleep) {
            link.freeze(true);
        }
        link.onOpened();
        return link;
    }

    final void forget(NodeLink link) {
        links.remove(link);
    }

    /** After a power cut, the clients notice only by silence. */
    protected final void breakLinks(boolean power) {
        links.forEach(link -> link.vanish(power));
    }

    // Internal clients

    /** From now on these clients serve the partitions and carry out commands, which fail until then. */
    protected final void useInternalClients(InternalClients clients, PartitionRouter router) {
        internal = clients;
        router.forwardWith(clients);
    }

    @Override
    public final void execute(AdminRequest request, Completion<List<Map<String, String>>> completion) {
        if (internal == null) {
            completion.onFailed(OpenCalls.NODE_DOWN);
        } else {
            internal.runAlone(request, calls.add(completion));
        }
    }

    @Override
    public final void changePolicy(AdminRequest request, Completion<List<Map<String, String>>> completion) {
        if (internal == null) {
            completion.onFailed(OpenCalls.NODE_DOWN);
        } else {
            internal.run(operation -> operation.executeAt(1, request), calls.add(completion));
        }
    }

    // Lifecycle

    /** Ends the process's events, and fails its commands. */
    protected final void markDead() {
        dead = true;
        calls.failAll();
    }

    public final boolean isDead() {
        return dead;
    }

    public final boolean isAsleep() {
        return asleep;
    }

    public final void sleep(long durationUs) {
        asleep = true;
        links.forEach(link -> link.freeze(true));
        world.after(durationUs, this::wake);
    }

    /** Resumes, and runs all events that became due meanwhile. */
    private void wake() {
        if (dead) {
            return;
        }
        asleep = false;
        while (!whenAwake.isEmpty() && !dead) {
            whenAwake.remove().run();
        }
        List.copyOf(links).forEach(link -> link.freeze(false));
    }

    /** Schedules an event, which is dropped if the process has died by then. */
    public final ScheduledEvent after(long delayUs, Runnable action) {
        return world.after(delayUs, () -> whenAwake(action));
    }

    public final void whenAwake(Runnable action) {
        if (asleep && !dead) {
            whenAwake.add(action);
        } else if (!dead) {
            action.run();
        }
    }

    // Threads

    /** Creates the loops, and returns the disk threads. */
    protected final DiskThreads startThreads(int loopCount) {
        for (int i = 0; i < loopCount; i++) {
            loops.add(new SimulatedLoop(this));
        }
        flushing = List.of(new SimulatedDiskThread(this, true), new SimulatedDiskThread(this, true));
        return new DiskThreads(
                new StripedDiskTasks(flushing),
                new SimulatedDiskThread(this, false),
                new SimulatedDiskThread(this, true),
                new ReadMemory(Long.MAX_VALUE));
    }

    /** Consecutive numbers take the loops in turn. */
    public final SimulatedLoop loopFor(int number) {
        return loops.get(number % loops.size());
    }

    /** Continues a disk thread once a call to the disk has returned. */
    protected void afterDiskCall(SimulatedDiskThread thread, Runnable next) {
        after(diskTakesUs(), next);
    }

    protected final boolean isFlushThread(SimulatedDiskThread thread) {
        return flushing.contains(thread);
    }

    public final boolean isOnALoop() {
        return loopAtWork != null && diskAtWork == null;
    }

    final boolean isOn(SimulatedLoop loop) {
        return loopAtWork == loop && diskAtWork == null;
    }

    /** Whether the caller is on a flush thread, which partitions share. */
    protected final boolean isFlushing() {
        return diskAtWork != null && isFlushThread(diskAtWork);
    }

    final void runOn(SimulatedLoop loop, Runnable task) {
        SimulatedLoop before = loopAtWork;
        loopAtWork = loop;
        runIfAlive(task);
        loopAtWork = before;
    }

    final void runOnDisk(SimulatedDiskThread thread, Runnable task) {
        diskAtWork = thread;
        runIfAlive(task);
        diskAtWork = null;
    }

    private void runIfAlive(Runnable task) {
        if (!dead) {
            run(task);
        }
    }

    /** Runs an action at once or, if called from a disk task, when that task completes. */
    final void fromDisk(Runnable action) {
        if (diskAtWork == null) {
            action.run();
        } else {
            diskAtWork.tell(action);
        }
    }
}
