package io.corduroy.broker.waiting;

import static io.corduroy.broker.waiting.WaitingList.NONE;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The messages of one group and lane that were read while the group was not free. No selector has seen them yet. */
final class GroupList {
    private static final Comparator<GroupList> BY_HEAD =
            Comparator.<GroupList>comparingLong(list -> list.head).thenComparingLong(list -> list.group);

    /** The lists that the same consumers may take, lowest head first. */
    static final class Shelf {
        final SortedSet<GroupList> lists = new TreeSet<>(BY_HEAD);

        /** Null unless its groups are held. */
        final @Nullable GroupHolder holder;

        Shelf(@Nullable GroupHolder holder) {
            this.holder = holder;
        }
    }

    final long group;
    final WaitingList messages;

    /** From here on, messages may be missing for lack of memory. */
    long unlistedFrom = NONE;

    /** Whether the cursor of its {@link #taker} is going to pass the missing messages that the taker accepts. */
    boolean searched;

    /** Null unless it is filed under one consumer. */
    GroupLists.@Nullable Taker taker;

    /** Null while the group waits for a redelivery delay. */
    @Nullable
    Shelf filedIn;

    /** Its place there; −1 before it is filed. */
    long head = -1;

    /** For look-ups only: each of these consumers can take nothing below its sequence. Null if none has passed a message. */
    private @Nullable Map<WaitingConsumer, Long> passed;

    GroupList(long group, ListMemory memory) {
        this.group = group;
        this.messages = new WaitingList(memory);
    }

    /** The first sequence that a consumer has to look at. */
    long next(@Nullable WaitingConsumer waiter) {
        long from = passedTo(waiter);
        return Math.min(messages.next(from), searched ? NONE : Math.max(from, unlistedFrom));
    }

    /** Whether a result of {@link #next} only says where to search. */
    boolean isUnlisted(long sequence) {
        return !searched && sequence >= unlistedFrom;
    }

    boolean isEmpty() {
        return messages.next(0) == NONE && unlistedFrom == NONE;
    }

    /** Returns whether the message is listed afterwards. */
    boolean tryAdd(long sequence) {
        if (messages.hasRoom()) {
            messages.add(sequence);
        }
        return messages.next(sequence) == sequence;
    }

    long passedTo(@Nullable WaitingConsumer waiter) {
        return passed == null ? 0 : passed.getOrDefault(waiter, 0L);
    }

    boolean isPassed() {
        return passed != null;
    }

    void passTo(WaitingConsumer waiter, long sequence) {
        passed = passed == null ? new HashMap<>() : passed;
        passed.merge(waiter, sequence, Math::max);
    }

    /** The consumers have to look at the messages from a sequence on again. */
    void unpass(long sequence) {
        if (passed != null) {
            passed.replaceAll((waiter, to) -> Math.min(to, sequence));
        }
    }

    void forgetPassed() {
        passed = null;
    }
}
