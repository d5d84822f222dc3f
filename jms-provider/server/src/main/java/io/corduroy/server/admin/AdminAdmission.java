package io.corduroy.server.admin;

import io.corduroy.broker.admin.AdminBudget;
import io.corduroy.broker.collection.FairQueue;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.value.ErrorCode;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Admission control for the administration service: a memory budget for pending requests, and a concurrency limit for
 * costly ones. Any thread.
 */
final class AdminAdmission {
    private final AdminBudget budget;

    /** A table can be as large as a partition's destinations, several times over. */
    private final Gate tables = new Gate();

    /** Each of these requests goes through all access rules. They must not wait for a list that waits for a partition. */
    private final Gate accessRules = new Gate();

    AdminAdmission(long heapBytes) {
        budget = new AdminBudget(heapBytes);
    }

    /** Starts, queues or rejects a request. */
    <T> void run(String user, AdminRequest request, Completion<T> completion, Consumer<Completion<T>> start) {
        if (!admit(user, request)) {
            completion.onFailed(Failure.refused(ErrorCode.RESOURCE_EXHAUSTED, AdminBudget.EXHAUSTED));
            return;
        }
        Gate gate = request.spec().isOfAccessRules() || request.spec().isOfUsers()
                ? accessRules
                : isTable(request) ? tables : null;
        AtomicBoolean ended = new AtomicBoolean();
        Consumer<Runnable> end = report -> {
            if (!ended.getAndSet(true)) {
                release(user, request);
                try {
                    report.run();
                } finally {
                    if (gate != null) {
                        gate.leave();
                    }
                }
            }
        };
        Completion<T> counted = Completion.of(
                result -> end.accept(() -> completion.onDone(result)),
                failure -> end.accept(() -> completion.onFailed(failure)));
        if (gate != null) {
            gate.enter(user, () -> start.accept(counted));
        } else {
            start.accept(counted);
        }
    }

    static boolean isTable(AdminRequest request) {
        return request.verb().isList()
                || request.verb() == AdminVerb.STREAM_LAG
                || request.spec().deletesIdle()
                || request.verb() == AdminVerb.CONNECTION_CLOSE_ALL
                || (request.verb() == AdminVerb.TOPIC_LAYOUT
                        && request.text(AdminArgument.NAME).isEmpty());
    }

    private synchronized boolean admit(String user, AdminRequest request) {
        return budget.admit(user, request);
    }

    private synchronized void release(String user, AdminRequest request) {
        budget.release(user, request);
    }

    /** Lets two requests run at once. */
    private static final class Gate {
        private static final int CONCURRENT = 2;

        private final FairQueue<Runnable> waiting = new FairQueue<>();
        private int running;
        private boolean starting;

        void enter(String user, Runnable start) {
            synchronized (this) {
                waiting.add(user, start);
            }
            startWaiting();
        }

        void leave() {
            synchronized (this) {
                running--;
            }
            startWaiting();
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
            starting = running < CONCURRENT && !waiting.isEmpty();
            running += starting ? 1 : 0;
            return starting ? waiting.remove() : null;
        }
    }
}
