package io.corduroy.gateway;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Nothing;
import org.jspecify.annotations.Nullable;

/** Joins the outcomes of several calls. The first failure is the outcome of all. */
public final class OutcomeJoiner {
    private int open;
    private @Nullable Failure failure;
    private @Nullable Completion<Nothing> whole;

    /** The completion of one more call. */
    public Completion<Nothing> part() {
        open++;
        return Completion.of(done -> countDown(), why -> {
            failure = failure == null ? why : failure;
            countDown();
        });
    }

    /** Completes when all parts have. Call it once, after the last {@link #part}. */
    public void then(Completion<Nothing> completion) {
        whole = completion;
        open++;
        countDown();
    }

    private void countDown() {
        if (--open == 0 && whole != null) {
            if (failure == null) {
                whole.onDone(Nothing.NOTHING);
            } else {
                whole.onFailed(failure);
            }
        }
    }
}
