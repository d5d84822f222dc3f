package io.corduroy.simulation.world;

import io.corduroy.broker.record.ClusterLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeSet;

/**
 * The simulator's virtual clock, event queue and random generators. The same seed produces the same events.
 * Single-threaded, as is the whole simulation.
 */
public final class World {

    /** An arbitrary nonzero start, because 0 means "no time". */
    private static final long START_MS = 1_700_000_000_000L;

    private final long seed;
    private final PriorityQueue<ScheduledEvent> events = new PriorityQueue<>();
    private final Trace trace;
    private final Thresholds thresholds;
    private final List<String> violations = new ArrayList<>();
    private final Set<String> concerns = new TreeSet<>();
    private long nowUs;
    private long scheduled;
    private long clockErrorMs;
    private long happened;
    private Runnable aimedFault = () -> {};
    private long upgradeAtUs;
    private final Set<Ingredient> ingredients;

    /** A world in which no threshold shrinks, for a test that counts what the product's defaults cost. */
    public static World withDefaultThresholds(long seed) {
        return new World(seed, false, false);
    }

    public World(long seed, boolean keepsTrace) {
        this(seed, keepsTrace, true);
    }

    public World(long seed, boolean keepsTrace, boolean mayShrink) {
        this.seed = seed;
        thresholds = new Thresholds(seed, mayShrink);
        Chance upgrade = new Chance(seed, "upgrade");
        upgradeAtUs = upgrade.oneIn(5) ? upgrade.between(1L, 5_000_000L) : 0;
        this.trace = new Trace(keepsTrace);
        ingredients = Ingredient.draw(new Chance(seed, "ingredients"));
    }

    /** Sets the fault that {@link #inviteFault} causes. */
    public void onFaultInvited(Runnable fault) {
        aimedFault = fault;
    }

    /** Aims a fault at an operation that is too short to be hit by chance. */
    public void inviteFault() {
        aimedFault.run();
    }

    public Thresholds thresholds() {
        return thresholds;
    }

    /** Whether this run has a kind of operation or fault. */
    public boolean has(Ingredient ingredient) {
        return ingredients.contains(ingredient);
    }

    public long seed() {
        return seed;
    }

    /** The highest cluster level allowed now: one run in five starts at the previous level, and is upgraded on the way. */
    public int clusterLevel() {
        return nowUs < upgradeAtUs ? ClusterLevel.NEWEST - 1 : ClusterLevel.NEWEST;
    }

    /** Moves the upgrade into the first second, for a run whose subject needs the newest level. Call it before the run. */
    public void upgradeEarly() {
        upgradeAtUs /= 5;
    }

    public long nowUs() {
        return nowUs;
    }

    /** The wall clock. */
    public long nowMs() {
        return START_MS + nowUs / 1_000;
    }

    /** The maximum skew between wall clocks, by which a time that another node recorded may be early or late. */
    public long clockErrorMs() {
        return clockErrorMs;
    }

    /** Sets the maximum clock skew. */
    public void letClocksDiffer(long mostMs) {
        clockErrorMs = mostMs;
    }

    /** When the wall clock shows {@code timeMs}, as a delay from now; 0 if it has. */
    public long untilUs(long timeMs) {
        return Math.max(0, (timeMs - START_MS) * 1_000 - nowUs);
    }

    /**
     * A separate random generator for one concern.
     *
     * @param concern a unique name
     */
    public Chance chance(String concern) {
        if (!concerns.add(concern)) {
            throw new IllegalArgumentException("two concerns named " + concern + " would roll the same dice");
        }
        return new Chance(seed, concern);
    }

    public ScheduledEvent after(long delayUs, Runnable action) {
        ScheduledEvent alarm = new ScheduledEvent(nowUs + Math.max(0, delayUs), scheduled++, action);
        events.add(alarm);
        return alarm;
    }

    /** Runs events until the given time, a violation or an empty queue. */
    public void run(long untilUs) {
        while (violations.isEmpty()) {
            ScheduledEvent next = events.peek();
            if (next == null || next.timeUs > untilUs) {
                break;
            }
            events.remove();
            if (!next.cancelled) {
                nowUs = next.timeUs;
                happened++;
                next.action.run();
            }
        }
        if (violations.isEmpty()) {
            nowUs = Math.max(nowUs, untilUs);
        }
    }

    /** Records a violation; the run ends after this event. */
    public void violated(String rule) {
        note("violated", rule, rule.hashCode());
        violations.add(rule);
    }

    public List<String> violations() {
        return violations;
    }

    public long eventCount() {
        return happened;
    }

    public Trace trace() {
        return trace;
    }

    /**
     * Adds an event to the trace.
     *
     * @param what a constant
     * @param detail shown by its {@code toString} if the trace is kept
     * @param hash a deterministic hash of the detail
     */
    public void note(String what, Object detail, long hash) {
        trace.note(nowUs, what, detail, hash);
    }
}
