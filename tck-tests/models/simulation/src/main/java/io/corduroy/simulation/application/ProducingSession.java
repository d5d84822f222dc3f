package io.corduroy.simulation.application;

import io.corduroy.simulation.application.SessionPlan.Mode;
import io.corduroy.simulation.history.Outcome;
import io.corduroy.simulation.history.UnitOfWork;
import io.corduroy.simulation.world.Ingredient;
import io.corduroy.simulation.world.Sizes;
import java.util.Optional;

/** A session that sends: one by one, in a window of asynchronous sends, or in transactions. */
public final class ProducingSession extends SimulatedSession {

    private final SessionPlan plan;
    private Optional<UnitOfWork> unit = Optional.empty();
    private int sentBeforeUnit;

    /** Whether it opens a session per send or transaction, as frameworks do. */
    private final boolean isShort;

    private int sentBeforeSession;

    public ProducingSession(SimulatedClient client, SessionPlan plan) {
        super(client, plan);
        this.plan = plan;
        this.isShort = plan.burst().equals(SessionPlan.Burst.NONE)
                && client.world.chance("short " + name()).oneIn(4);
    }

    @Override
    void step() {
        int sentInUnit = sender.sent() - sentBeforeUnit;
        if (unit.isPresent() && (sentInUnit >= plan.unit() || isCalm() || sender.hasSentAll())) {
            end(sentInUnit);
        } else if (isShort && !isCalm() && unit.isEmpty() && sender.isIdle() && sender.sent() > sentBeforeSession) {
            sentBeforeSession = sender.sent();
            reopen();
        } else if (!isCalm() && !sender.mayNotSend()) {
            if (plan.acknowledges() == Mode.TRANSACTED) {
                unit = Optional.of(unit.orElseGet(client.ledger::begin));
            }
            sender.send(unit);
            wake();
        }
    }

    private void end(int sends) {
        UnitOfWork ending = unit.orElseThrow();
        unit = Optional.empty();
        sentBeforeUnit = sender.sent();
        if (!isCalm() && chance.oneIn(plan.mischief()) && client.world.has(Ingredient.ROLLBACKS)) {
            client.engine.rollback(id(), then(outcome -> client.ledger.ended(ending, Outcome.VOID)));
        } else {
            ending.ending();
            client.engine.commit(id(), then(outcome -> {
                client.ledger.ended(ending, outcome);
                client.ledger.totals().count("transactions " + outcome + " with sends " + Sizes.band(sends));
            }));
        }
    }
}
