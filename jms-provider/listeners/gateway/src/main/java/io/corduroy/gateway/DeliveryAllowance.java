package io.corduroy.gateway;

/**
 * Limits how many unsettled messages a receiver may hold, normally to its part of the node's memory. Some clients
 * acknowledge only full batches, so the limit is raised when acknowledgments stop for unusually long.
 */
final class DeliveryAllowance {
    /** Other receivers may free memory. It exceeds the 300 ms after which a lazy client of Classic acknowledges. */
    private static final int TICK_MS = 1_000;

    private static final int MAX_TIMEOUT_TICKS = 60;

    private final GatewayEngine host;
    private final Receiver receiver;
    private final SettlementTracker settlement;
    private int batchCount;
    private boolean needsPrompt;
    private boolean ticks;
    private boolean starved;
    private int heldAtTick;

    /** It may hold so many messages for as long as the count of settled ones is {@link #settledCount}. */
    private long raisedLimit;

    private long settledCount;

    /** The ticks since it last settled or borrowed. */
    private long quietTicks;

    /** Twice the longest pause that the client has ended by itself. A worker that is merely slow thus stops borrowing. */
    private long timeoutTicks;

    private long heldBeforeLoan;
    private long loan;

    DeliveryAllowance(GatewayEngine host, Receiver receiver) {
        this.host = host;
        this.receiver = receiver;
        this.settlement = receiver.settlement;
    }

    void expectLateAcknowledgments(int batch, boolean prompted) {
        batchCount = batch;
        needsPrompt = prompted;
    }

    /** How many more messages may be passed on. Each one also lowers the share by one. If none, the receiver is woken later. */
    long room() {
        noteSettlements();
        int held = settlement.heldCount();
        long least = Math.max(raisedLimit, held < batchCount && !host.gateway.isOverfull() ? batchCount : 0);
        long count = Math.max(0, Math.max(least - held, (host.gateway.deliveryAllowance() - held + 1) / 2));
        if ((count == 0 || loan > 0) && !ticks) {
            ticks = true;
            host.schedule(TICK_MS, this::tick);
        }
        return count;
    }

    /** The client has credit, and gets nothing. */
    void onStarved() {
        starved |= !receiver.browses && room() == 0;
    }

    private void noteSettlements() {
        if (settledCount != settlement.settledCount()) {
            settledCount = settlement.settledCount();
            timeoutTicks = Math.min(MAX_TIMEOUT_TICKS, Math.max(timeoutTicks, 2 * quietTicks));
            quietTicks = ticks ? -1 : 0; // the running tick is not a whole one
            raisedLimit = 0;
            if (settlement.heldCount() <= heldBeforeLoan) {
                repay();
            }
        }
    }

    private void tick() {
        noteSettlements();
        ticks = false;
        quietTicks++;
        if (starved && !receiver.isClosed()) {
            raiseLimit();
        } else if (loan > 0 && settlement.heldCount() == heldAtTick && receiver.credit.awaitsBroker()) {
            // The waiting messages may be those that only a starved competitor can take in order.
            raisedLimit = 0;
            repay();
        }
        starved = false;
        heldAtTick = settlement.heldCount();
        receiver.wake();
    }

    private void raiseLimit() {
        int held = settlement.heldCount();
        if (quietTicks > timeoutTicks && !host.gateway.isOverfull()) {
            heldBeforeLoan = loan == 0 ? held : heldBeforeLoan;
            if (held >= heldBeforeLoan + loan) {
                loan += host.gateway.reserve().borrow(receiver.sourceKey);
            }
            if (held < heldBeforeLoan + loan) {
                raisedLimit = heldBeforeLoan + loan;
                quietTicks = 0;
            }
        }
        // The client's timeout is unknown. Doubling the wait reaches any with few messages.
        if (needsPrompt && Long.bitCount(quietTicks) == 1) {
            raisedLimit = Math.max(raisedLimit, held + 1L);
        }
    }

    void repay() {
        if (loan > 0) {
            host.gateway.reserve().repay(receiver.sourceKey, loan);
            loan = 0;
        }
    }
}
