package io.corduroy.server.admin;

import io.corduroy.broker.admin.AdminBudget;
import io.corduroy.broker.admin.FairQueue;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.protocol.AdminArgument;
import io.corduroy.protocol.AdminRequest;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.ErrorCode;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Bounds what the administration service holds: the unanswered requests by a budget, and the tables by their number. Any thread. */
final class AdminAdmission {
    /** A table can be as large as a partition's destinations, several times over. */
    private static final int CONCURRENT_TABLES = 2;

    private final AdminBudget budget;
    private final FairQueue<Runnable> waiting = new FairQueue<>();
    private int runningTables;
    private boolean starting;

    AdminAdmission(long heapBytes) {
        budget = new AdminBudget(heapBytes);
    }

    /** Starts a request now or in its turn, or refuses it. */
    <T> void run(String user, AdminRequest request, Completion<T> completion, Consumer<Completion<T>> start) {
        if (!admit(user, request)) {
            completion.onFailed(new Failure(Failure.Kind.REFUSED, ErrorCode.RESOURCE_EXHAUSTED, AdminBudget.EXHAUSTED));
            return;
        }
        AtomicBoolean ended = new AtomicBoolean();
        Consumer<Runnable> end = report -> {
            if (!ended.getAndSet(true)) {
                release(user, request);
                report.run();
                startWaiting();
            }
        };
        Completion<T> counted = Completion.of(
                result -> end.accept(() -> completion.onDone(result)),
                failure -> end.accept(() -> completion.onFailed(failure)));
        if (isTable(request)) {
            enqueue(user, () -> start.accept(counted));
            startWaiting();
        } else {
            start.accept(counted);
        }
    }

    private static boolean isTable(AdminRequest request) {
        return request.verb().key().endsWith(".list")
                || request.verb() == AdminVerb.STREAM_LAG
                || (request.verb() == AdminVerb.TOPIC_LAYOUT
                        && request.text(AdminArgument.NAME).isEmpty());
    }

    private synchronized boolean admit(String user, AdminRequest request) {
        return budget.admit(user, request);
    }

    private synchronized void release(String user, AdminRequest request) {
        budget.release(user, request);
        runningTables -= isTable(request) ? 1 : 0;
    }

    private synchronized void enqueue(String user, Runnable start) {
        waiting.add(user, start);
    }

    /** A loop, because a request that ends at once would otherwise start the next one recursively. */
    private void startWaiting() {
        for (Runnable next = takeNext(false); next != null; next = takeNext(true)) {
            next.run();
        }
    }

    private synchronized @Nullable Runnable takeNext(boolean continuing) {
        if (starting && !continuing) {
            return null;
        }
        starting = runningTables < CONCURRENT_TABLES && !waiting.isEmpty();
        runningTables += starting ? 1 : 0;
        return starting ? waiting.remove() : null;
    }
}
