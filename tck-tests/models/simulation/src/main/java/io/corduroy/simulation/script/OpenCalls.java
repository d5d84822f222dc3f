package io.corduroy.simulation.script;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.protocol.value.ErrorCode;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The pending calls of a process. They fail when it dies. */
public final class OpenCalls {
    /** The failure of a call to a process that is down or dies. */
    public static final Failure NODE_DOWN =
            new Failure(Failure.Kind.OUTCOME_UNKNOWN, ErrorCode.INTERNAL, "the node is down");

    private final Set<Completion<?>> open = new LinkedHashSet<>();

    /** Returns the completion that the process calls. */
    public <T> Completion<T> add(Completion<T> caller) {
        open.add(caller);
        return Completion.of(
                value -> {
                    if (open.remove(caller)) {
                        caller.onDone(value);
                    }
                },
                failure -> {
                    if (open.remove(caller)) {
                        caller.onFailed(failure);
                    }
                });
    }

    public void failAll() {
        List<Completion<?>> callers = List.copyOf(open);
        open.clear();
        callers.forEach(caller -> caller.onFailed(NODE_DOWN));
    }
}
