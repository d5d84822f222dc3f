package io.corduroy.simulation.application;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Nothing;
import io.corduroy.simulation.history.Outcome;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.ScheduledEvent;
import org.jspecify.annotations.Nullable;

/**
 * A session and its application code, run one step at a time as a thread would.
 *
 * <p>A step that needs the broker makes the session wait, until its completion calls {@link #proceed}.
 */
public abstract class SimulatedSession {

    private static final long CALM_THINK_US = 200;

    final SimulatedClient client;
    final Chance chance;
    final Sender sender;
    private int id;
    private final long thinkUs;
    private final long startUs;
    private @Nullable ScheduledEvent nextStep;
    private boolean begun;
    private int waits;
    private boolean calm;

    SimulatedSession(SimulatedClient client, SessionPlan plan) {
        this.client = client;
        this.id = client.nextSessionId();
        this.chance = client.world.chance(client.name + " session " + id);
        this.thinkUs = plan.thinkUs();
        this.startUs = plan.startUs();
        this.sender = new Sender(this, plan);
    }

    public int id() {
        return id;
    }

    /** Closes the session and continues in a new one. */
    void reopen() {
        client.engine.closeSession(id, then(outcome -> client.ledger.totals().count("short sessions")));
        id = client.nextSessionId();
        client.engine.openSession(id);
        sender.onNewSession();
    }

    String name() {
        return client.name + "/" + id;
    }

    /** Schedules the first step, once the connection is open. */
    void begin() {
        begun = true;
        await();
        client.world.after(calm ? 0 : startUs, this::proceed);
    }

    /** Schedules a step, unless the session is waiting. */
    void wake() {
        if (begun && waits == 0 && nextStep == null) {
            nextStep = client.world.after(chance.delayUs(calm ? Math.min(CALM_THINK_US, thinkUs) : thinkUs), () -> {
                nextStep = null;
                if (waits == 0 && !client.isGone()) {
                    client.call(this::step);
                }
            });
        }
    }

    /** Performs one action, then {@linkplain #wake wakes} itself, waits, or stays idle until it is woken. */
    abstract void step();

    /** A browser has seen everything. */
    void onBrowsed(int consumerId) {}

    /** Stops disruptive actions and new sends. */
    void calmDown() {
        calm = true;
        wake();
    }

    boolean isCalm() {
        return calm;
    }

    /** Whether no operation is in progress. */
    boolean isIdle() {
        return waits == 0 && nextStep == null && sender.isIdle();
    }

    @Override
    public String toString() {
        return name() + " (" + getClass().getSimpleName() + ", waits for " + waits + ")";
    }

    /** Suspends steps until a matching call of {@link #proceed}. */
    void await() {
        waits++;
    }

    void proceed() {
        waits--;
        wake();
    }

    /** A completion that ends a wait whatever happens. */
    Completion<Nothing> then(java.util.function.Consumer<Outcome> ended) {
        await();
        return Completion.of(
                done -> {
                    ended.accept(Outcome.CONFIRMED);
                    proceed();
                },
                failure -> {
                    ended.accept(outcomeOf(failure));
                    proceed();
                });
    }

    static Outcome outcomeOf(Failure failure) {
        return failure.kind() == Failure.Kind.REFUSED ? Outcome.VOID : Outcome.UNKNOWN;
    }
}
