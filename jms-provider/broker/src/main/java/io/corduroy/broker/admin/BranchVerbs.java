package io.corduroy.broker.admin;

import io.corduroy.broker.attachment.RequestRefused;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.kafka.KafkaTransactions;
import io.corduroy.broker.transaction.XABranches;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.KafkaTransactionName;
import io.corduroy.protocol.value.BranchId;
import io.corduroy.protocol.value.BranchState;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.InvalidArgumentException;
import java.util.Optional;

/** Commits, rolls back and forgets XA branches, and aborts Kafka transactions, at an operator's request. */
record BranchVerbs(Journal journal, TransactionTable transactions, XABranches branches, KafkaTransactions kafka) {

    private static BranchId branch(AdminCall call) throws RequestRefused {
        if (transactionalId(call).isPresent()) {
            throw RequestRefused.invalid(
                    "a Kafka transaction can only be rolled back; its producer commits it, and it leaves nothing to forget");
        }
        try {
            return BranchId.parse(call.request().required(AdminArgument.BRANCH));
        } catch (InvalidArgumentException e) {
            throw RequestRefused.invalid(String.valueOf(e.getMessage()));
        }
    }

    private static Optional<String> transactionalId(AdminCall call) {
        return KafkaTransactionName.idIn(call.request().required(AdminArgument.BRANCH));
    }

    void decide(AdminCall call) throws RequestRefused {
        Optional<String> id = transactionalId(call);
        if (id.isPresent() && call.verb() == AdminVerb.TRANSACTION_ROLLBACK) {
            abort(call, id.get());
        } else {
            decideBranch(call);
        }
    }

    /** Every partition is asked, and only the coordinator of an open transaction has a row. */
    private void abort(AdminCall call, String transactionalId) {
        BranchState outcome = kafka.abort(transactionalId) ? BranchState.ROLLED_BACK : BranchState.UNKNOWN;
        journal.whenApplied(
                () -> call.respond(transactions.rows(call.verb(), KafkaTransactionName.of(transactionalId), outcome)));
    }

    private void decideBranch(AdminCall call) throws RequestRefused {
        if (!branches.mayDecideHeuristically()) {
            throw new RequestRefused(
                    ErrorCode.RESOURCE_EXHAUSTED,
                    "too many heuristic outcomes are stored; forget those whose transaction managers no longer exist");
        }
        boolean commit = call.verb() == AdminVerb.TRANSACTION_COMMIT;
        BranchId branch = branch(call);
        branches.decide(branch, commit, true, state -> {
            if (state != BranchState.UNKNOWN && state.isCommitted() != commit) {
                call.link()
                        .failed(
                                call.requestId(),
                                ErrorCode.INVALID_ARGUMENT,
                                branch + " is " + TransactionTable.word(state) + " already");
            } else {
                call.respond(transactions.rows(call.verb(), branch, state));
            }
        });
    }

    void forget(AdminCall call) throws RequestRefused {
        BranchId branch = branch(call);
        BranchState was = branches.forget(branch);
        journal.whenApplied(() -> call.respond(transactions.rows(call.verb(), branch, was)));
    }
}
