package io.corduroy.artemis;

import io.corduroy.artemis.wire.CoreRequest;
import io.corduroy.artemis.wire.CoreRequest.Xa.Step;
import io.corduroy.artemis.wire.CoreResponse;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Nothing;
import io.corduroy.client.engine.xa.XAOutcome;
import io.corduroy.client.error.JmsExceptions;
import io.corduroy.gateway.DeliveryOutcome;
import io.corduroy.gateway.GatewayTransaction;
import io.corduroy.gateway.OutcomeJoiner;
import io.corduroy.gateway.Receiver;
import io.corduroy.gateway.UnsettledMessage;
import io.corduroy.gateway.XaBranches;
import io.corduroy.protocol.value.BranchId;
import io.corduroy.protocol.value.ErrorCode;
import jakarta.jms.JMSException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.jspecify.annotations.Nullable;

/** A session's local transaction and XA branch. Outside a branch, an XA session commits at once. */
final class CoreTransactions {
    private static final Failure BRANCH_ENDED = Failure.refused(
            ErrorCode.TRANSACTION_ROLLED_BACK, "the session's XA branch was rolled back, perhaps by a timeout");
    private static final CoreResponse XA_OK = new CoreResponse.XaDone(false, XAResource.XA_OK, "");

    private final CoreSession session;
    private @Nullable GatewayTransaction local;

    /** It stays until the session ends its work, also if another thread has rolled the branch back. */
    private @Nullable BranchId branch;

    /** Whether the application has acknowledged a message that a rollback would return. */
    private boolean hasAcknowledged;

    /** Whether its client reports each message that the application gets, as it does with CLIENT_ACKNOWLEDGE. */
    private boolean reportsSeen;

    private int timeoutSeconds;

    CoreTransactions(CoreSession session) {
        this.session = session;
    }

    private GatewayTransaction local() {
        if (local == null) {
            local = session.client.connection().transaction();
        }
        return local;
    }

    private @Nullable GatewayTransaction current(boolean commitsAtOnce) throws JMSException {
        if (branch != null) {
            return session.client.branches().find(branch).orElseThrow(() -> JmsExceptions.of(BRANCH_ENDED));
        }
        return commitsAtOnce || session.mode.xa() ? null : local();
    }

    /** Null if a send takes effect at once. */
    @Nullable
    GatewayTransaction ofSend() throws JMSException {
        return current(session.mode.commitsSends());
    }

    void accept(CoreConsumer consumer, List<UnsettledMessage> messages, Completion<Nothing> completion) {
        Receiver receiver = consumer.receiver();
        GatewayTransaction work;
        try {
            work = current(session.mode.commitsAcknowledgments());
        } catch (JMSException e) {
            receiver.release(messages, DeliveryOutcome.FAILED, completion);
            return;
        }
        if (work == null) {
            receiver.settle(messages, DeliveryOutcome.ACCEPTED, completion);
        } else {
            hasAcknowledged = true;
            messages.forEach(work::accept);
            completion.onDone(Nothing.NOTHING);
        }
    }

    /** With individual acknowledgment, a client never acknowledges a range. */
    void onRangeAcknowledged() {
        reportsSeen = session.mode.commitsSends() && !session.mode.commitsAcknowledgments() && session.client.isJms;
    }

    /** The broker has taken an acknowledged message back, as after a failover. The transaction's sends must not commit without it. */
    void onUnknownDelivery() {
        Failure unknown = Failure.refused(
                ErrorCode.DELIVERY_UNKNOWN, "an acknowledged message is no longer assigned to its consumer");
        if (branch != null) {
            session.client.branches().find(branch).ifPresent(work -> work.fail(unknown));
        } else if (!session.mode.xa() && !session.mode.commitsSends() && !session.mode.commitsAcknowledgments()) {
            local().fail(unknown);
        }
    }

    /** A client would take a response that it does not await for that of its next call. */
    void commit(CoreRequest.Commit request) {
        boolean awaited = request.correlation() != CoreRequest.UNCORRELATED
                || session.client.socket.version < CoreResponse.VERSION;
        GatewayTransaction work = local;
        local = null;
        hasAcknowledged = false;
        Completion<Nothing> outcome = awaited ? responseTo(request) : Completion.ignored();
        if (branch != null) {
            outcome.onFailed(Failure.refused(ErrorCode.IN_USE, "the session works in an XA branch"));
        } else if (work == null) {
            outcome.onDone(Nothing.NOTHING);
        } else if (session.mode.commitsSends()) {
            work.acknowledge(outcome);
        } else {
            work.commit(
                    awaited
                            ? outcome
                            : Completion.of(
                                    done -> {},
                                    failure -> session.client.socket.warn(
                                            "a commit failed, and no caller waits for it", failure.text())));
        }
    }

    private Completion<Nothing> responseTo(CoreRequest.Commit request) {
        CoreReplyWriter.Slot slot = session.replies.reserve();
        return Completion.of(done -> slot.respond(new CoreResponse.Done(request.correlation())), failure -> {
            if (!CoreErrors.isOfConnection(failure)) {
                int code = failure.kind() == Failure.Kind.REFUSED ? CoreErrors.ROLLED_BACK : CoreErrors.OUTCOME_UNKNOWN;
                slot.respond(new CoreResponse.Refused(code, failure.text(), request.correlation()));
            }
        });
    }

    /**
     * The client has emptied its buffers. A listener that has thrown has not acknowledged its message, which would come back for
     * ever unless it counted as failed.
     */
    void rollback(boolean firstWasSeen, Completion<Nothing> completion) {
        OutcomeJoiner all = new OutcomeJoiner();
        session.consumers.returnHeld(firstWasSeen && !hasAcknowledged && !reportsSeen, all);
        end(all);
        all.then(completion);
    }

    /** Rolls back the session's work. A branch that it has ended stays with the connection. */
    void end(OutcomeJoiner all) {
        if (local != null) {
            local.rollback(all.part());
        } else if (branch != null && session.client.branches().find(branch).isPresent()) {
            Completion<Nothing> undone = all.part();
            session.client.openWork.onEnded(branch);
            session.client.branches().rollback(branch, outcome -> undone.onDone(Nothing.NOTHING));
        }
        local = null;
        branch = null;
        hasAcknowledged = false;
    }

    void execute(CoreRequest.Xa call) {
        BranchId id = call.branch();
        if (call.step() == Step.INTERRUPTED) {
            if (id != null) {
                session.client.branches().begin(id);
                branch = id;
                fail(id, "the connection failed while the session worked in it");
            }
            return;
        }
        CoreReplyWriter.Slot slot = session.replies.reserve();
        switch (call.step()) {
            case SUSPEND -> {
                slot.respond(branch == null ? error(XAException.XAER_PROTO, "the session works in no branch") : XA_OK);
                if (branch != null && session.client.branches().find(branch).isPresent()) {
                    session.client.openWork.setSuspended(branch, true);
                }
                branch = null;
            }
            case RECOVER -> recover(slot);
            case SET_TIMEOUT -> {
                timeoutSeconds = call.timeoutSeconds();
                slot.respond(new CoreResponse.XaTimeoutSet());
            }
            case GET_TIMEOUT -> slot.respond(new CoreResponse.XaTimeout(timeoutSeconds));
            default -> {
                if (id == null || !session.mode.xa()) {
                    slot.respond(error(XAException.XAER_INVAL, "the XID is invalid, or the session is not for XA"));
                } else {
                    execute(call.step(), id, slot);
                }
            }
        }
    }

    private void execute(Step step, BranchId id, CoreReplyWriter.Slot slot) {
        XaBranches branches = session.client.branches();
        boolean open = branches.find(id).isPresent();
        OpenWork openWork = session.client.openWork;
        Consumer<XAOutcome> respond = outcome -> {
            if (!branches.has(id)) {
                openWork.onEnded(id);
            }
            slot.respond(new CoreResponse.XaDone(outcome.isError(), outcome.code(), outcome.text()));
        };
        if (step == Step.PREPARE || step == Step.COMMIT || step == Step.COMMIT_ONE_PHASE || step == Step.ROLLBACK) {
            if (open && (id.equals(branch) || (step != Step.ROLLBACK && openWork.isSuspended(id)))) {
                refuseUnended(step, id, slot);
                return;
            } else if (open && (step == Step.PREPARE || step == Step.COMMIT_ONE_PHASE)) {
                openWork.onEnded(id);
            }
        }
        switch (step) {
            case START, JOIN -> {
                if (step == Step.START ? branches.has(id) : !open) {
                    slot.respond(step == Step.START ? error(XAException.XAER_DUPID, id + " exists") : unknown(id));
                    return;
                } else if (branch != null && !branch.equals(id)) {
                    fail(branch, "its session began another branch without ending this one");
                }
                branches.begin(id);
                branch = id;
                openWork.setSuspended(id, false);
                openWork.onStarted(id, step == Step.START ? timeoutSeconds : 0);
                slot.respond(XA_OK);
            }
            case END, END_FAILED -> {
                branch = id.equals(branch) ? null : branch;
                openWork.setSuspended(id, false);
                hasAcknowledged = false;
                if (step == Step.END_FAILED) {
                    fail(id, "its work was ended with TMFAIL");
                }
                branches.end(id, () -> slot.respond(open ? XA_OK : unknown(id)));
            }
            case PREPARE -> branches.prepare(id, respond);
            case COMMIT, COMMIT_ONE_PHASE -> branches.commit(id, step == Step.COMMIT_ONE_PHASE, respond);
            case ROLLBACK -> {
                OutcomeJoiner returned = new OutcomeJoiner();
                session.consumers.returnHeld(false, returned); // the client has emptied its buffers
                branches.rollback(
                        id,
                        outcome ->
                                returned.then(Completion.<Nothing>ignored().precededBy(() -> respond.accept(outcome))));
            }
            case FORGET -> branches.forget(id, respond);
            default -> throw new IllegalStateException(step + " names no branch");
        }
    }

    /** The client empties its buffers before a rollback, whatever the response. */
    private void refuseUnended(Step step, BranchId id, CoreReplyWriter.Slot slot) {
        OutcomeJoiner returned = new OutcomeJoiner();
        if (step == Step.ROLLBACK) {
            session.consumers.returnHeld(false, returned);
        }
        CoreResponse refusal = error(XAException.XAER_PROTO, "the work in " + id + " has not ended");
        returned.then(Completion.<Nothing>ignored().precededBy(() -> slot.respond(refusal)));
    }

    private void fail(BranchId id, String why) {
        session.client
                .branches()
                .find(id)
                .ifPresent(work -> work.fail(Failure.refused(ErrorCode.TRANSACTION_ROLLED_BACK, why)));
    }

    private void recover(CoreReplyWriter.Slot slot) {
        List<BranchId> found = new ArrayList<>();
        session.client
                .branches()
                .recover(
                        found::add,
                        outcome -> slot.respond(
                                outcome.isError()
                                        ? CoreErrors.refusal(Failure.invalid(outcome.text()), CoreRequest.UNCORRELATED)
                                        : new CoreResponse.XaBranches(found)));
    }

    private static CoreResponse unknown(BranchId id) {
        return error(
                XAException.XAER_NOTA,
                id + " is not open on this connection, and only its own can join or end a branch");
    }

    private static CoreResponse error(int code, String text) {
        return new CoreResponse.XaDone(true, code, text);
    }
}
