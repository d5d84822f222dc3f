package io.corduroy.simulation.mirror;

import io.corduroy.broker.storage.PromotionKind;
import io.corduroy.log.sim.SimulatedCrash;
import io.corduroy.log.sim.SimulatedDisk;
import io.corduroy.log.storage.DiskFullException;
import io.corduroy.protocol.mirror.Cut;
import io.corduroy.protocol.mirror.Fence;
import io.corduroy.protocol.mirror.LogEnd;
import io.corduroy.protocol.mirror.MirrorRequest;
import io.corduroy.server.mirror.Mirror;
import io.corduroy.server.mirror.MirrorProgress;
import io.corduroy.server.mirror.MirrorRunner;
import io.corduroy.server.mirror.MirrorStore;
import io.corduroy.server.mirror.SourceLink;
import io.corduroy.server.mirror.StoredCut;
import io.corduroy.simulation.history.Totals;
import io.corduroy.simulation.node.DiskTrouble;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.World;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A mirror's machine: the real {@link Mirror} and its store in a process that crashes and restarts, until it is promoted. */
final class SimulatedMirror {

    private static final long TICK_US = 25_000;
    private static final long RECONNECT_US = 250_000;
    private static final List<Long> EVERY_MS = List.of(500L, 1_500L, 5_000L);

    final SimulatedDisk disk;
    private final Environment environment;
    private final World world;
    private final Totals totals;
    private final Site source;
    private final MirrorMutant mutant;
    private final Listener listener;
    private final Chance chance;
    private final DiskTrouble trouble;
    private final long intervalMs;
    private final long delayUs;
    private final long copyBytesPerSecond;

    /** When each cut arrived, by its ID. */
    private final Map<Long, Long> arrivalsUs = new HashMap<>();

    private @Nullable Incarnation process;
    private long cutTimeMs;
    private int attempts;
    private boolean faulty = true;
    private boolean ended;

    /** Is called between the mirror's events. */
    interface Listener {
        /** The process has died, and its disk has what survived that. */
        void onCrashed();

        /** It has stored a cut that the source took between these times. */
        void onCutStored(long fromUs, long toUs);

        /** The source has handed over; the promotion is still to come. */
        void onHandedOver();

        /** The disk is now that of a server. */
        void onSwitched(Cut last);
    }

    private interface Step {
        void run() throws IOException;
    }

    SimulatedMirror(Environment environment, String name, Site source, MirrorMutant mutant, Listener listener) {
        this.environment = environment;
        this.source = source;
        this.mutant = mutant;
        this.listener = listener;
        world = environment.world();
        totals = environment.totals();
        chance = world.chance(name);
        disk = new SimulatedDisk(chance.between(0, Long.MAX_VALUE - 1));
        trouble = new DiskTrouble(world, disk, totals, name);
        intervalMs = chance.pick(List.of(25L, 100L, 100L, 500L));
        delayUs = chance.pick(List.of(0L, 2_000L, 25_000L));
        copyBytesPerSecond = chance.pick(List.of(64L << 10, 1L << 30, 1L << 30));
        world.after(chance.between(0L, chance.oneIn(4) ? 2_000_000L : 200_000L), this::start);
        sometimes(2, () -> crash(chance.oneIn(2)));
        sometimes(1, () -> disk.crashAfter(chance.between(0, 60)));
        sometimes(4, trouble::fill);
        sometimes(8, trouble::failFsyncs);
    }

    private void sometimes(int oneRunIn, Runnable fault) {
        if (chance.oneIn(oneRunIn)) {
            environment.repeat(chance, chance.pick(EVERY_MS), () -> faulty, fault);
        }
    }

    /** Stops injecting faults. */
    void calmDown() {
        faulty = false;
        trouble.repair();
        disk.crashAfter(Long.MAX_VALUE);
    }

    private void start() {
        if (!ended) {
            if (faulty && chance.oneIn(4)) {
                disk.crashAfter(chance.between(0, 40));
            }
            Incarnation starting = new Incarnation();
            process = starting;
            starting.run(starting::open);
        }
    }

    private void crash(boolean power) {
        if (process == null) {
            return;
        }
        totals.count(power ? "power cuts of a mirror" : "kills of a mirror");
        world.note("mirror dies", power ? "power cut" : "kill", 0);
        endProcess(power);
        if (!ended) {
            listener.onCrashed();
            world.after(chance.between(1_000L, chance.oneIn(3) ? 2_500_000L : 200_000L), this::start);
        }
    }

    private void endProcess(boolean power) {
        if (process != null && process.link != null) {
            process.link.vanish(power);
        }
        process = null;
        if (power) {
            disk.powerCut();
        } else {
            disk.kill();
        }
    }

    // An operator's commands

    /** Does nothing without a running process and a cut, as the command. */
    void beginSwitch(long timeoutMs) {
        Incarnation running = process;
        if (running != null && running.store().stored().exists()) {
            totals.count("switches begun");
            world.note("switch", timeoutMs, timeoutMs);
            running.run(() -> running.mirror().beginSwitch(timeoutMs, world.nowMs()));
        }
    }

    /** Lifts the source's fence over a link of its own, without force. */
    void unfence() {
        MirrorLink[] link = new MirrorLink[1];
        link[0] = new MirrorLink(environment, chance, chance.pick(source.addresses()), 0, event -> {
            if (event instanceof SourceLink.Opened) {
                link[0].send(1, new MirrorRequest.Unfence(false));
            } else if (!(event instanceof SourceLink.Closed)) {
                totals.count(event instanceof SourceLink.Response ? "unfences" : "unfences refused");
                link[0].close("done");
            }
        });
    }

    /** Ends the mirror for a disaster, and returns whether its running process has promoted the disk. */
    boolean promoteRunning() {
        Incarnation running = process;
        ended = true;
        calmDown();
        disk.setCapacityBytes(Long.MAX_VALUE);
        if (running == null || !running.store().stored().exists()) {
            return false;
        }
        running.run(() -> running.promote(false, chance.oneIn(3)));
        boolean promoted = process == running;
        endProcess(chance.oneIn(2));
        return promoted;
    }

    // For the checks

    /** When the mirror asked for a cut, by what it has stored. */
    long askedUs(StoredCut stored) {
        return world.nowUs() - world.nowUs() % 1_000 - (world.nowMs() - stored.timeMs()) * 1_000;
    }

    /** When a stored cut had arrived: it cannot contain anything later. */
    long arrivalUs(Cut cut) {
        return Objects.requireNonNull(arrivalsUs.get(cut.id()));
    }

    /** Whether it follows the source without a problem, and has stored a cut at these positions. */
    boolean isAt(List<Long> positions) {
        Incarnation running = process;
        return running != null
                && running.mirror().progress().state() == MirrorProgress.State.MIRRORING
                && running.mirror().progress().problem().isEmpty()
                && running.store().stored().cut().logs().stream()
                        .map(LogEnd::position)
                        .toList()
                        .equals(positions);
    }

    @Override
    public String toString() {
        return process == null
                ? "the mirror is down"
                : process.mirror().progress() + " at " + process.store().stored();
    }

    /** One process; it does what {@link MirrorRunner} does. */
    private final class Incarnation implements Mirror.Outbox {
        private final Set<Long> cutRequests = new HashSet<>();
        private @Nullable MirrorStore store;
        private @Nullable Mirror mirror;
        private @Nullable MirrorLink link;
        private long connectAtUs;
        private long copies;
        private boolean promoting;
        private boolean owesUnfence;

        MirrorStore store() {
            return Objects.requireNonNull(store);
        }

        Mirror mirror() {
            return Objects.requireNonNull(mirror);
        }

        void open() throws IOException {
            store = MirrorStore.open(
                    mutant.storage(disk.storage()),
                    partitions -> environment.logSettings(),
                    () -> chance.between(1, Long.MAX_VALUE - 1));
            if (store.stored().timeMs() < cutTimeMs) {
                world.violated("the mirror had a cut of " + cutTimeMs + ", and now has " + store.stored());
            }
            mirror = new Mirror(
                    store, this, intervalMs, copyBytesPerSecond, chance.generator()::nextLong, world.nowMs());
            tick();
        }

        private void tick() throws IOException {
            if (link == null && world.nowUs() >= connectAtUs) {
                String address =
                        source.addresses().get(attempts++ % source.addresses().size());
                link = new MirrorLink(environment, chance, address, delayUs, event -> run(() -> handle(event)));
            }
            mirror().onTick(world.nowMs());
            mirror().takeSwitchFailure().ifPresent(why -> {
                totals.count("switches failed");
                world.note("switch failed", why, 0);
            });
            world.after(TICK_US, () -> run(this::tick));
        }

        private void handle(SourceLink.Event event) throws IOException {
            if (event instanceof SourceLink.Response response) {
                ByteBuffer bytes = response.bytes();
                if (cutRequests.remove(response.requestId())) {
                    Cut cut = mutant.cut(Cut.decode(bytes));
                    world.note("cut", cut, cut.id());
                    arrivalsUs.put(cut.id(), world.nowUs());
                    bytes = cut.encode();
                    requireUnfencing(cut);
                }
                mirror().onResponse(response.requestId(), bytes, world.nowMs());
            } else if (event instanceof SourceLink.Refusal refusal) {
                totals.count("mirror requests refused");
                world.note("mirror refused", refusal, 0);
                mirror().onRefused(refusal.requestId(), refusal.text(), world.nowMs());
            } else if (event instanceof SourceLink.Closed closed) {
                link = null;
                connectAtUs = world.nowUs() + RECONNECT_US;
                mirror().onDisconnected(closed.text(), world.nowMs());
            } else {
                mirror().onConnected(world.nowMs());
            }
        }

        /** Its own fence is an outage of the source, which must not last until the mirror can store a cut again. */
        private void requireUnfencing(Cut cut) {
            long id = store().stored().mirror();
            boolean isLeftOver = mirror().progress().state() != MirrorProgress.State.SWITCHING
                    && !Fence.isDecided(cut.logs().get(0).fence())
                    && cut.logs().stream().anyMatch(log -> Fence.isOf(log.fence(), id));
            if (isLeftOver && owesUnfence) {
                world.violated("the mirror asks for another cut instead of lifting its fence: " + mirror().progress());
            }
            owesUnfence = isLeftOver;
        }

        void run(Step step) {
            if (process != this) {
                return;
            }
            boolean wasRunning = mirror != null;
            try {
                step.run();
                afterStep();
            } catch (SimulatedCrash e) {
                totals.count(promoting ? "crashes during a promotion" : "crashes at a mirror's disk operation");
            } catch (IOException e) {
                onStopped(e, wasRunning && !promoting);
            } catch (RuntimeException e) {
                world.violated("the mirror threw " + e);
                world.trace().onException(e);
            }
            if (process == this && disk.isCrashed()) {
                crash(!chance.oneIn(3));
            }
        }

        private void afterStep() throws IOException {
            MirrorProgress progress = mirror().progress();
            if (progress.cutTimeMs() > cutTimeMs) {
                cutTimeMs = progress.cutTimeMs();
                totals.count("cuts stored");
                StoredCut stored = store().stored();
                listener.onCutStored(askedUs(stored) + delayUs, arrivalUs(stored.cut()) - delayUs);
            }
            if (progress.copies() > copies) {
                copies = progress.copies();
                totals.count(cutTimeMs == 0 ? "first copies" : "later copies");
            }
            if (mirror().hasSwitched() && !ended) {
                listener.onHandedOver();
                promote(true, faulty && chance.oneIn(3));
                Cut last = store().stored().cut();
                ended = true;
                calmDown();
                endProcess(chance.oneIn(2));
                listener.onSwitched(last);
            }
        }

        void promote(boolean isComplete, boolean mayCrash) throws IOException {
            promoting = true;
            if (mayCrash) {
                disk.crashAfter(chance.between(0, 40));
            }
            store().promote(isComplete ? PromotionKind.SWITCH : PromotionKind.DISASTER, world.nowMs());
        }

        /** A failed fsync may stop a mirror. A full disk may keep it from starting or from being promoted. */
        private void onStopped(IOException why, boolean wasFollowing) {
            Throwable cause = why;
            while (cause.getCause() != null) {
                cause = cause.getCause();
            }
            boolean explained = cause instanceof SimulatedCrash
                    || String.valueOf(cause.getMessage()).startsWith("simulated input/output error")
                    || (!wasFollowing && (cause instanceof DiskFullException || (promoting && trouble.isRecent())));
            if (!explained) {
                world.violated("the mirror has stopped: " + why);
                world.trace().onException(new UncheckedIOException(why));
            }
            totals.count("mirrors stopped by their disk");
            crash(chance.oneIn(2));
        }

        @Override
        public void send(long requestId, MirrorRequest request) {
            if (link == null) {
                return;
            }
            if (request instanceof MirrorRequest.TakeCut) {
                cutRequests.add(requestId);
            }
            link.send(requestId, mutant.request(request));
            owesUnfence &= !(request instanceof MirrorRequest.Unfence);
            if (faulty
                    && (request instanceof MirrorRequest.BeginSwitch
                            || request instanceof MirrorRequest.DecideSwitch)) {
                aimFault(link);
            }
        }

        /** The steps of a switch are too short to be hit by chance. */
        private void aimFault(MirrorLink used) {
            long soonUs = chance.between(0L, 2 * delayUs + chance.pick(List.of(500L, 20_000L)));
            switch (chance.between(0, 9)) {
                case 0 -> world.after(soonUs, () -> crash(chance.oneIn(2)));
                case 1 -> world.after(soonUs, () -> used.close("the response is lost"));
                case 2 -> world.after(soonUs, world::inviteFault);
                case 3, 4 -> world.after(soonUs, SimulatedMirror.this::unfence);
                case 5 -> world.after(soonUs, trouble::fill);
                default -> {}
            }
        }

        @Override
        public void disconnect(String reason) {
            if (link != null) {
                link.close(reason);
            }
        }
    }
}
