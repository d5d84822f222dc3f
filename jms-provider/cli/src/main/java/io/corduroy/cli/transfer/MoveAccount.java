package io.corduroy.cli.transfer;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** What a run of {@code migrate --all} has found in one backlog, and what became of its messages. */
final class MoveAccount {
    static final List<String> PLAN = List.of("name", "kind", "selector", "messages", "scheduled", "target", "detail");
    static final List<String> RESULT =
            List.of("name", "found", "moved", "repeated", "changed", "missing", "left", "at-target", "detail");

    private final long found;

    /** As the source listed it last. */
    Backlog source;

    Backlog target;
    boolean exists;
    boolean visited;
    long moved;
    long repeated;

    /** Those of the moved messages that may come again after a failure. */
    long unacknowledged;

    long changed;
    long atTarget;

    /** Why the last attempt has failed; empty if it has not. */
    String failure = "";

    MoveAccount(Backlog source, Backlog target) {
        this.source = source;
        this.target = target;
        found = source.counts().messages();
    }

    long left() {
        return source.counts().messages();
    }

    /** Messages that have left the source in another way. */
    private long missing() {
        return Math.max(0, found - moved - repeated - left());
    }

    /** Why its messages cannot move now; empty if they can. */
    String obstacle() {
        String consumers = source.counts().consumers() > 0 ? "it has consumers at the source; stop them" : "";
        return Stream.of(source.obstacle(), target.obstacle(), consumers)
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElse("");
    }

    boolean isComplete() {
        boolean hasNoPlace =
                source.subscription().isPresent() && !exists && target.own().isEmpty();
        return left() == 0 && missing() == 0 && changed == 0 && failure.isEmpty() && !hasNoPlace;
    }

    Map<String, Object> plan() {
        String kind = source.subscription()
                .map(spec -> (target.subscription().orElse(spec).kind().isShared() ? "shared" : "unshared")
                        + (spec.noLocal() ? ", noLocal" : ""))
                .orElse(source.isQueue() ? "queue" : "topic");
        String action = exists ? "exists" : isCreatable() ? "create" : "none";
        return row(
                PLAN,
                target.label(),
                kind,
                source.selector(),
                found,
                source.counts().scheduled(),
                action,
                detail());
    }

    /** A backlog that the source cannot give up as a whole, such as an internal queue, has no place at the target. */
    boolean isCreatable() {
        return !target.own().isEmpty() && source.obstacle().isEmpty();
    }

    Map<String, Object> result() {
        return row(RESULT, target.label(), found, moved, repeated, changed, missing(), left(), atTarget, detail());
    }

    String detail() {
        if (!failure.isEmpty()) {
            return failure;
        }
        if (!obstacle().isEmpty() && (left() > 0 || !isCreatable())) {
            return obstacle();
        }
        if (missing() > 0) {
            return "the missing messages have expired or were consumed at the source";
        }
        if (changed > 0) {
            return "binary properties were stored as text";
        }
        if (visited && left() > 0) {
            return "they have arrived meanwhile, or wait for a delay that ends soon; run the command again";
        }
        return exists && !source.selector().equals(target.selector())
                ? "the target has another selector: " + target.selector()
                : "";
    }

    private static Map<String, Object> row(List<String> columns, Object... cells) {
        Map<String, Object> row = new LinkedHashMap<>();
        for (int i = 0; i < cells.length; i++) {
            row.put(columns.get(i), cells[i]);
        }
        return row;
    }
}
