package io.corduroy.client.engine;

import io.corduroy.protocol.consumer.ConsumerOptions;
import io.corduroy.protocol.frame.ClientFrame;
import java.util.List;
import java.util.function.IntConsumer;

/**
 * Keeps each queue partition's {@link ByteAllowance} open, as far as the consumer's buffer has room.
 *
 * <p>A message that is larger than a queue partition's part needs a <i>loan</i>, which its leader uses or returns at
 * once. Queue partitions borrow in the order of their announcements. The largest loan is the one message by which the
 * buffer may exceed its limit; the others count as buffered.
 *
 * @param onLoanEnded receives the consumer's ID
 */
record ByteGrants(PendingRequests requests, EngineOutbox outbox, IntConsumer onLoanEnded) {

    /** Adds the first byte limit to the options that a queue partition opens with. */
    ConsumerOptions withLimit(ConsumerState queuePartition, ConsumerOptions options) {

        boolean mayHaveSeveral = queuePartition.window.isOfSeveral()
                || queuePartition.destination.isStream()
                || queuePartition.destination.isWildcard();
        // Without prefetch, the consumer keeps only the message that it waits for.
        boolean prefetches = queuePartition.spec.prefetch() > 0;
        long firstBytes =
                prefetches && !mayHaveSeveral ? queuePartition.spec.firstBytes() : queuePartition.spec.prefetchBytes();
        ConsumerOptions limited = options.withByteLimit(queuePartition.bytes.open(
                used(queuePartition, 0), queuePartition.window.queuePartitions(), firstBytes));
        return mayHaveSeveral && prefetches ? limited.withStrictByteLimit() : limited;
    }

    void onNeeded(ConsumerState queuePartition, int bytes) {
        queuePartition.bytes.onNeeded(bytes);

        grant(queuePartition);
    }

    void grant(ConsumerState queuePartition) {
        int queuePartitions = queuePartition.window.queuePartitions();
        if (queuePartition.bytes.needsLoan(queuePartitions)
                && !queuePartition.window.borrowers.contains(queuePartition)) {
            queuePartition.window.borrowers.add(queuePartition);
        }
        if (!queuePartition.window.borrowers.isEmpty()) {
            lend(queuePartition.window);
        }
        boolean answers = queuePartition.bytes.needed() > 0;
        if (queuePartition.bytes.isLow(queuePartitions)
                && isReachable(queuePartition)
                && queuePartition.bytes.renew(used(queuePartition, 0), queuePartitions)) {
            queuePartition.window.exchanges += answers ? 1 : 0;
            sendLimit(queuePartition, 0);
        }
    }

    /** Skips a queue partition that is yielding its credit, which could not use a loan. */
    private void lend(ReceiveWindow window) {
        window.borrowers.removeIf(each -> !each.bytes.needsLoan(window.queuePartitions()) || !isReachable(each));
        while (true) {
            ConsumerState next = window.borrowers.stream()
                    .filter(each -> !each.watch.isYielding())
                    .findFirst()
                    .orElse(null);
            if (next == null
                    || !next.bytes.hasRoom(used(next, next.bytes.needed()))
                    || (next.isBrowser() && !outbox.reserveBrowsed(next.id(), next.bytes.needed()))) {
                return;
            }
            window.borrowers.remove(next);
            lendTo(next);
        }
    }

    private void lendTo(ConsumerState queuePartition) {
        int bytes = queuePartition.bytes.lend();
        queuePartition.window.exchanges++;
        queuePartition.window.debtors.add(queuePartition);
        Runnable end = () -> {
            if (queuePartition.isBrowser()) {
                outbox.releaseBrowsed(queuePartition.id(), bytes);
            }
            queuePartition.bytes.onLoanEnded();
            queuePartition.window.debtors.remove(queuePartition);
            onLoanEnded.accept(queuePartition.id());
        };
        requests.submit(PendingRequest.of(
                queuePartition.partition(),
                PendingRequest.Repetition.FAILS_WITH_LINK,
                id -> new ClientFrame.Drain(queuePartition.partition(), id, queuePartition.wireId(), bytes),
                Completion.<Nothing>ignored().precededBy(end)));
    }

    /** The buffered bytes and all loans but the largest, if one more were added. */
    private long used(ConsumerState queuePartition, int newLoan) {
        long sum = newLoan;
        int largest = newLoan;
        for (ConsumerState debtor : queuePartition.window.debtors) {
            sum += debtor.bytes.lent();
            largest = Math.max(largest, debtor.bytes.lent());
        }
        // Room that is kept in a full prefetch is for bytes too; the caller limits those.
        return (queuePartition.window.leastRoom > 0 ? 0 : outbox.bufferedBytes(queuePartition.id())) + sum - largest;
    }

    /** Whether a message that a leader announces would get room before the application takes any. */
    boolean hasRoom(ConsumerState queuePartition) {
        return !queuePartition.bytes.isEnforced() || queuePartition.bytes.hasRoom(used(queuePartition, 0));
    }

    /** Whether the buffer is empty although a message was too large for a drain that began at this count of exchanges. */
    boolean mayHaveMore(List<ConsumerState> queuePartitions, long exchanges) {
        ConsumerState any = queuePartitions.get(0);
        if (any.isBrowser() && !any.window.borrowers.isEmpty() && any.window.debtors.isEmpty()) {
            return false; // it waits for memory, so another drain would bring nothing
        }
        return (any.window.exchanges != exchanges
                        || queuePartitions.stream()
                                .anyMatch(queuePartition ->
                                        queuePartition.bytes.isAwaited() && isReachable(queuePartition)))
                && any.window.room() > 0
                && outbox.bufferedBytes(any.id()) == 0;
    }

    void sendLimit(ConsumerState queuePartition, int withdrawn) {
        requests.uplink.send(new ClientFrame.Credit(
                queuePartition.partition(), queuePartition.wireId(), 0, queuePartition.bytes.limit(), withdrawn));
    }

    private boolean isReachable(ConsumerState queuePartition) {
        return queuePartition.state == ConsumerState.State.OPEN && requests.isLive(queuePartition.partition());
    }
}
