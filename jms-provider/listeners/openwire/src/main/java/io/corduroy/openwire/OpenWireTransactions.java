package io.corduroy.openwire;

import io.corduroy.client.engine.xa.XAOutcome;
import io.corduroy.client.error.JmsExceptions;
import io.corduroy.gateway.CommandNumbers;
import io.corduroy.gateway.GatewayConnection;
import io.corduroy.gateway.GatewayTransaction;
import io.corduroy.gateway.XaBranches;
import io.corduroy.openwire.wire.Command;
import io.corduroy.openwire.wire.Id;
import io.corduroy.protocol.value.BranchId;
import jakarta.jms.JMSException;
import jakarta.jms.TransactionRolledBackException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;

/** Translates a connection's local transactions and XA calls. */
final class OpenWireTransactions {
    private final GatewayConnection connection;
    private final OpenWireReplyWriter replies;
    private final Map<Id.TransactionId, GatewayTransaction> local = new HashMap<>();
    private final XaBranches branches;
    private final CommandNumbers arrived = new CommandNumbers();
    private final boolean reconnected;

    /** Local transactions that may be replays and may have consumed, with the numbers of their first commands. */
    private final Map<Id.TransactionId, Long> replayed = new HashMap<>();

    /** A client replays its transactions before it acknowledges, pulls or commits anything. */
    private boolean replaying;

    /**
     * Branches that have acknowledged, and whether they turned out read-only, as those of non-durable subscribers do. The client
     * must not learn that, or it could not redeliver their messages after a rollback.
     */
    private final Map<Id.TransactionId, Boolean> readOnly = new HashMap<>();

    OpenWireTransactions(GatewayConnection connection, OpenWireReplyWriter replies, boolean reconnected) {
        this.connection = connection;
        this.replies = replies;
        this.reconnected = reconnected;
        replaying = reconnected;
        branches = connection.branches();
        if (reconnected) {
            branches.expectReplays(arrived);
        }
    }

    void onCommand(Command command) {
        if (reconnected) {
            arrived.add(command.commandId());
            replaying &= !(command instanceof Command.MessageAck || command instanceof Command.MessagePull);
        }
    }

    /** The open transaction that a send or an acknowledgment names. */
    GatewayTransaction find(Id.TransactionId id) throws JMSException {
        try {
            return (id instanceof Id.XaTransactionId xid
                            ? branches.find(branchOf(xid))
                            : Optional.ofNullable(local.get(id)))
                    .orElseThrow(() -> new TransactionRolledBackException(
                            "transaction " + id + " is not open on this connection"));
        } catch (XAException e) {
            throw JmsExceptions.withCause(new JMSException(e.getMessage()), e);
        }
    }

    Set<Id.TransactionId> openLocalIds() {
        return Set.copyOf(local.keySet());
    }

    boolean mayLackAcknowledgments(Id.TransactionId id) {
        return replayed.containsKey(id);
    }

    /** The transaction's session has no consumer, so a replay of it is complete. */
    void onOnlySending(Id.TransactionId id) {
        replayed.remove(id);
    }

    /** Like {@link #find}, for an acknowledgment. */
    GatewayTransaction acknowledging(Id.TransactionId id) throws JMSException {
        GatewayTransaction open = find(id);
        if (id instanceof Id.XaTransactionId && readOnly.put(id, false) == null) {
            connection.addHandles(1);
        }
        return open;
    }

    /** Returns whether the branch was read-only. */
    private boolean drop(Id.TransactionId xid) {
        Boolean was = readOnly.remove(xid);
        connection.addHandles(was == null ? 0 : -1);
        return Boolean.TRUE.equals(was);
    }

    private void prepare(Command.TransactionInfo info, Id.XaTransactionId xid) throws XAException {
        branches.prepare(branchOf(xid), outcome -> {
            boolean hidden = outcome.code() == XAResource.XA_RDONLY && readOnly.replace(xid, true) != null;
            if (!hidden) {
                drop(xid);
            }
            unlessFailed(
                            info,
                            vote -> replies.send(
                                    new Command.IntegerResponse(info.commandId(), hidden ? XAResource.XA_OK : vote)))
                    .accept(outcome);
        });
    }

    void execute(Command.TransactionInfo info) throws JMSException, XAException {
        Id.TransactionId id = info.transactionId();
        if (id == null) {
            recover(info);
        } else if (id instanceof Id.XaTransactionId xid) {
            executeXa(info, xid);
        } else {
            executeLocal(info, id);
        }
    }

    void close() {
        branches.close();
    }

    private void executeLocal(Command.TransactionInfo info, Id.TransactionId id) throws JMSException {
        switch (info.operation()) {
            case BEGIN -> {
                local.computeIfAbsent(id, absent -> connection.transaction());
                if (replaying) {
                    replayed.putIfAbsent(id, arrived.latest());
                }
                replies.succeed(info);
            }
            case COMMIT_ONE_PHASE -> {
                replaying = false;
                Long first = replayed.remove(id);
                if (first != null) {
                    arrived.requireAll(first, arrived.latest(), find(id));
                }
                find(id).commit(replies.to(info));
                local.remove(id);
            }
            case ROLLBACK -> {
                replayed.remove(id);
                Optional.ofNullable(local.remove(id))
                        .ifPresentOrElse(open -> open.rollback(replies.to(info)), () -> replies.succeed(info));
            }
            default -> throw new JMSException(info.operation() + " needs an XA transaction");
        }
    }

    private void executeXa(Command.TransactionInfo info, Id.XaTransactionId xid) throws XAException {
        BranchId id = branchOf(xid);
        boolean decides = switch (info.operation()) {
            case COMMIT_ONE_PHASE, COMMIT_TWO_PHASE, ROLLBACK -> true;
            default -> false;
        };
        if (decides && drop(xid)) {
            replies.succeed(info);
            return;
        }
        Consumer<XAOutcome> done = unlessFailed(info, code -> replies.succeed(info));
        switch (info.operation()) {
            case BEGIN -> {
                branches.begin(id);
                replies.succeed(info);
            }
            case END -> branches.end(id, () -> replies.succeed(info));
            case PREPARE -> prepare(info, xid);
            case COMMIT_ONE_PHASE -> branches.commit(id, true, done);
            case COMMIT_TWO_PHASE -> branches.commit(id, false, done);
            case ROLLBACK -> branches.rollback(id, done);
            case FORGET -> branches.forget(id, done);
            case RECOVER -> recover(info);
        }
    }

    /** Branches beyond the limit of one response are listed by a later scan. */
    private void recover(Command.TransactionInfo info) {
        List<Id.XaTransactionId> found = new ArrayList<>();
        branches.recover(
                id -> found.add(new Id.XaTransactionId(id.formatId(), id.globalTransaction(), id.qualifier())),
                unlessFailed(
                        info,
                        code -> replies.send(new Command.DataArrayResponse(
                                info.commandId(),
                                found.subList(0, Math.min(found.size(), Command.DataArrayResponse.MAX_IDS))))));
    }

    private Consumer<XAOutcome> unlessFailed(Command command, IntConsumer success) {
        return outcome -> {
            if (outcome.isError()) {
                replies.fail(command, errorOf(outcome.code(), outcome.text()));
            } else {
                success.accept(outcome.code());
            }
        };
    }

    private static BranchId branchOf(Id.XaTransactionId id) throws XAException {
        try {
            return new BranchId(id.formatId(), id.globalTransactionId(), id.branchQualifier());
        } catch (IllegalArgumentException e) {
            throw errorOf(XAException.XAER_INVAL, String.valueOf(e.getMessage()));
        }
    }

    private static XAException errorOf(int code, String text) {
        XAException error = new XAException(text);
        error.errorCode = code;
        return error;
    }
}
