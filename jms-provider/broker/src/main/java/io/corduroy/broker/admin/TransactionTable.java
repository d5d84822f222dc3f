package io.corduroy.broker.admin;

import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.transaction.CommitDecision;
import io.corduroy.broker.state.transaction.PreparedTransaction;
import io.corduroy.broker.state.transaction.Transaction;
import io.corduroy.broker.state.transaction.TransactionName;
import io.corduroy.broker.transaction.InDoubtTransactions;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.admin.KafkaTransactionName;
import io.corduroy.protocol.frame.Row;
import io.corduroy.protocol.transaction.TopicPartitions;
import io.corduroy.protocol.transaction.TransactionView;
import io.corduroy.protocol.value.BranchId;
import io.corduroy.protocol.value.BranchState;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/** Transactions for administrators, as rows of text. */
public record TransactionTable(int partition, PartitionState state, InDoubtTransactions inDoubt) {
    private static final int LISTED_TOPICS = 10;

    /** The row of a branch that was decided or forgotten, none if it is not known. */
    List<Map<String, String>> rows(AdminVerb verb, BranchId branch, BranchState outcome) {
        return rows(verb, branch.toString(), outcome);
    }

    /** The same for a branch or a Kafka transaction, by its name. */
    List<Map<String, String>> rows(AdminVerb verb, String name, BranchState outcome) {
        if (outcome == BranchState.UNKNOWN) {
            return List.of();
        }
        Row row = new Row(verb);
        row.set(AdminColumn.BRANCH, name);
        row.set(AdminColumn.PARTITION, partition);
        row.set(AdminColumn.STATE, word(outcome));
        return List.of(row);
    }

    static String word(BranchState outcome) {
        return outcome.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    /** Makes the row of a transaction, unless it has ended. */
    interface Listed {
        Optional<Map<String, String>> row();
    }

    ListSource<Listed> all(LongSupplier wallClockMs) {
        return new ListSource<>(action -> forEach(wallClockMs, action), each -> "", Listed::row);
    }

    private void forEach(LongSupplier wallClockMs, Consumer<Listed> action) {
        state.transactions().forEach(each -> action.accept(() -> rowIfOpen(each, wallClockMs.getAsLong())));
        state.preparations().decisions().forEach(each -> action.accept(() -> Optional.of(row(each))));
        state.preparations()
                .branches()
                .forEachHeuristic(each ->
                        action.accept(() -> rows(AdminVerb.TRANSACTION_LIST, each.branch(), each.state()).stream()
                                .findFirst()));
        state.transactionalIds()
                .unfinished()
                .forEach(each -> action.accept(() -> Optional.of(row(each, wallClockMs.getAsLong()))));
    }

    private Optional<Map<String, String>> rowIfOpen(Transaction transaction, long wallClockMs) {
        return state.transactions().get(transaction.id()) == transaction
                ? Optional.of(row(transaction, wallClockMs))
                : Optional.empty();
    }

    private Map<String, String> row(Transaction transaction, long wallClockMs) {
        PreparedTransaction prepared = transaction.prepared();
        String word = "open";
        String coordinator = "";
        if (prepared != null) {
            word = inDoubt.isAsking(transaction.id()) ? "in doubt" : "prepared";
            coordinator = Integer.toString(prepared.isDecidedHere() ? partition : prepared.coordinator());
        }
        Row row = row(transaction.name(), word, coordinator);
        if (prepared != null && prepared.branch() != null) {
            row.set(AdminColumn.BRANCH, prepared.branch().toString());
            row.set(AdminColumn.AGE_MS, Math.max(0, wallClockMs - prepared.timeMs()));
        }
        row.set(AdminColumn.CLIENT_ID, transaction.client().clientId());
        row.set(AdminColumn.SENDS, transaction.sendCount());
        row.set(AdminColumn.ACKNOWLEDGMENTS, transaction.acknowledgmentCount());
        return row;
    }

    /** The row of a Kafka transaction; a decided one has not reached all its partitions yet. */
    private Map<String, String> row(TransactionView view, long wallClockMs) {
        String word = !view.state().isEnding() ? "open" : view.state().isCommit() ? "committed" : "rolled back";
        Row row = new Row(AdminVerb.TRANSACTION_LIST);
        row.set(AdminColumn.TRANSACTION, KafkaTransactionName.of(view.transactionalId()));
        row.set(AdminColumn.PARTITION, partition);
        row.set(AdminColumn.STATE, word);
        row.set(AdminColumn.COORDINATOR, partition);
        row.set(AdminColumn.AGE_MS, Math.max(0, wallClockMs - view.startedMs()));
        row.set(AdminColumn.USER, view.owner());
        row.set(AdminColumn.TOPICS, topicsOf(view));
        return row;
    }

    private static String topicsOf(TransactionView view) {
        String named = view.topics().stream()
                .limit(LISTED_TOPICS)
                .map(TopicPartitions::topic)
                .collect(Collectors.joining(","));
        int more = view.topics().size() - LISTED_TOPICS;
        return more > 0 ? named + " and " + more + " more" : named;
    }

    private Map<String, String> row(CommitDecision decision) {
        return row(decision.name(), "committed", Integer.toString(partition));
    }

    private Row row(TransactionName name, String word, String coordinator) {
        Row row = new Row(AdminVerb.TRANSACTION_LIST);
        row.set(AdminColumn.TRANSACTION, name.instance() + "/" + name.session() + "/" + name.number());
        row.set(AdminColumn.PARTITION, partition);
        row.set(AdminColumn.STATE, word);
        row.set(AdminColumn.COORDINATOR, coordinator);
        return row;
    }
}
