package io.corduroy.client.engine;

import io.corduroy.protocol.value.ErrorCode;
import java.util.Optional;

/** Combines all partitions' responses about a subscription: one must have it, and none that has it may reject. */
final class FirstSuccess implements Completion<Nothing> {

    private final Completion<Nothing> whole;
    private int open;
    private boolean succeeded;
    private Optional<Failure> worst = Optional.empty();

    FirstSuccess(int count, Completion<Nothing> whole) {
        this.open = count;
        this.whole = whole;
    }

    @Override
    public void onDone(Nothing value) {
        succeeded = true;
        responded();
    }

    @Override
    public void onFailed(Failure failure) {
        Failure meant = failure.unknownIfInternal();
        if (worst.isEmpty() || weightOf(meant) > weightOf(worst.get())) {
            worst = Optional.of(meant);
        }
        responded();
    }

    private static int weightOf(Failure failure) {
        if (failure.kind() != Failure.Kind.REFUSED) {
            return 2;
        }
        return failure.code() == ErrorCode.SUBSCRIPTION_UNKNOWN ? 0 : 1;
    }

    private void responded() {
        open--;
        if (open > 0) {
            return;
        }
        Failure failure = worst.orElse(null);
        if (failure == null || (succeeded && failure.code() == ErrorCode.SUBSCRIPTION_UNKNOWN)) {
            whole.onDone(Nothing.NOTHING);
        } else if (succeeded && failure.kind() == Failure.Kind.REFUSED) {
            whole.onFailed(Failure.outcomeUnknown(
                    "the subscription may be deleted on some partitions only; unsubscribe again: " + failure.text()));
        } else {
            whole.onFailed(failure);
        }
    }
}
