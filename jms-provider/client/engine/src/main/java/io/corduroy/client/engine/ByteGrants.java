package io.corduroy.client.engine;

import io.corduroy.protocol.consumer.ConsumerOptions;
import io.corduroy.protocol.frame.ClientFrame;
import java.util.List;
import java.util.function.IntConsumer;

/**
 * Keeps each share's {@link ByteAllowance} open, as far as the consumer's buffer has room.
 *
 * <p>A message that is larger than a share's part needs a <i>loan</i>, which its leader uses or returns at once. Shares borrow in the order of
 * their announcements. The largest loan is the one message by which the buffer may exceed its limit; the others count as buffered.
 *
 * @param onLoanEnded receives the consumer's ID
 */
record ByteGrants(PendingRequests requests, EngineOutbox outbox, IntConsumer onLoanEnded) {

    /** Adds the first byte limit to the options that a share opens with. */
    ConsumerOptions withLimit(ConsumerState share, ConsumerOptions options) {

        boolean mayHaveSeveral =
                share.window.isOfSeveral() || share.destination.isStream() || share.destination.isWildcard();
        // Without prefetch, the consumer keeps only the message that it waits for.
        boolean prefetches = share.spec.prefetch() > 0;
        long firstBytes = prefetches && !mayHaveSeveral ? share.spec.firstBytes() : share.spec.prefetchBytes();
        ConsumerOptions limited =
                options.withByteLimit(share.bytes.open(used(share, 0), share.window.shares(), firstBytes));
        return mayHaveSeveral && prefetches ? limited.withStrictByteLimit() : limited;
    }

    void onNeeded(ConsumerState share, int bytes) {
        share.bytes.onNeeded(bytes);

        grant(share);
    }

    void grant(ConsumerState share) {
        int shares = share.window.shares();
        if (share.bytes.needsLoan(shares) && !share.window.borrowers.contains(share)) {
            share.window.borrowers.add(share);
        }
        if (!share.window.borrowers.isEmpty()) {
            lend(share.window);
        }
        boolean answers = share.bytes.needed() > 0;
        if (share.bytes.isLow(shares) && isReachable(share) && share.bytes.renew(used(share, 0), shares)) {
            share.window.exchanges += answers ? 1 : 0;
            sendLimit(share, 0);
        }
    }

    /** Passes over a share that is yielding its credit, which could not use a loan. */
    private void lend(ReceiveWindow window) {
        window.borrowers.removeIf(each -> !each.bytes.needsLoan(window.shares()) || !isReachable(each));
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

    private void lendTo(ConsumerState share) {
        int bytes = share.bytes.lend();
        share.window.exchanges++;
        share.window.debtors.add(share);
        Runnable end = () -> {
            if (share.isBrowser()) {
                outbox.releaseBrowsed(share.id(), bytes);
            }
            share.bytes.onLoanEnded();
            share.window.debtors.remove(share);
            onLoanEnded.accept(share.id());
        };
        requests.submit(Request.of(
                share.partition(),
                Request.Repetition.FAILS_WITH_LINK,
                id -> new ClientFrame.Drain(share.partition(), id, share.wireId(), bytes),
                Completion.<Nothing>ignored().precededBy(end)));
    }

    /** The buffered bytes and all loans but the largest, if one more were added. */
    private long used(ConsumerState share, int newLoan) {
        long sum = newLoan;
        int largest = newLoan;
        for (ConsumerState debtor : share.window.debtors) {
            sum += debtor.bytes.lent();
            largest = Math.max(largest, debtor.bytes.lent());
        }
        // Room that is kept in a full prefetch is for bytes too; the caller limits those.
        return (share.window.leastRoom > 0 ? 0 : outbox.bufferedBytes(share.id())) + sum - largest;
    }

    /** Whether a message that a leader announces would get room before the application takes any. */
    boolean hasRoom(ConsumerState share) {
        return !share.bytes.isEnforced() || share.bytes.hasRoom(used(share, 0));
    }

    /** Whether the buffer is empty although a message was too large for a drain that began at this count of exchanges. */
    boolean mayHaveMore(List<ConsumerState> shares, long exchanges) {
        ConsumerState any = shares.get(0);
        if (any.isBrowser() && !any.window.borrowers.isEmpty() && any.window.debtors.isEmpty()) {
            return false; // it waits for memory, so another drain would bring nothing
        }
        return (any.window.exchanges != exchanges
                        || shares.stream().anyMatch(share -> share.bytes.isAwaited() && isReachable(share)))
                && any.window.room() > 0
                && outbox.bufferedBytes(any.id()) == 0;
    }

    void sendLimit(ConsumerState share, int withdrawn) {
        requests.uplink.send(
                new ClientFrame.Credit(share.partition(), share.wireId(), 0, share.bytes.limit(), withdrawn));
    }

    private boolean isReachable(ConsumerState share) {
        return share.state == ConsumerState.State.OPEN && requests.isLive(share.partition());
    }
}
