package io.corduroy.client.engine.xa;

import io.corduroy.client.engine.Failure;
import io.corduroy.protocol.value.BranchId;
import io.corduroy.protocol.value.BranchState;
import org.jspecify.annotations.Nullable;

/**
 * The result of an XA step.
 *
 * @param code the X/Open return code, as in {@code XAResource} and {@code XAException}
 * @param text the error message; empty on success
 * @param cause the failed request behind an error, if any
 */
public record XAOutcome(int code, String text, @Nullable Failure cause) {
    static final int XA_HEURRB = 6;
    static final int XA_HEURCOM = 7;
    static final int XA_RBROLLBACK = 100;
    static final int XA_RBCOMMFAIL = 101;
    static final int XAER_NOTA = -4;
    static final int XAER_PROTO = -6;
    static final int XAER_RMFAIL = -7;

    static final XAOutcome OK = of(0, "");
    static final XAOutcome READ_ONLY = of(3, "");

    /** False for {@code XA_OK} and {@code XA_RDONLY}. */
    public boolean isError() {
        return code != OK.code && code != READ_ONLY.code;
    }

    static XAOutcome of(int code, String text) {
        return new XAOutcome(code, text, null);
    }

    static XAOutcome of(int code, String text, Failure cause) {
        return new XAOutcome(code, text + ": " + cause.text(), cause);
    }

    /** Compares the state of a branch with the decision that was requested. */
    static XAOutcome ofDecision(BranchId id, boolean commit, BranchState state) {
        return switch (state) {
            case COMMITTED -> commit ? OK : of(XA_HEURCOM, id + " was committed before");
            case ROLLED_BACK -> commit ? of(XA_HEURRB, id + " was rolled back before") : OK;
            case HEURISTICALLY_COMMITTED -> of(XA_HEURCOM, id + " was committed by an operator; forget it");
            case HEURISTICALLY_ROLLED_BACK -> of(XA_HEURRB, id + " was rolled back by an operator; forget it");
            case UNKNOWN, PREPARED -> of(XAER_NOTA, id + " is not known");
        };
    }
}
