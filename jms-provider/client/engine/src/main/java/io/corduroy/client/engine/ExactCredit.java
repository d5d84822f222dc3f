package io.corduroy.client.engine;

import io.corduroy.protocol.frame.ClientFrame;
import java.util.List;

/**
 * Spreads a competing consumer's demand over its shares without exceeding it. A message beyond the demand would wait in this client,
 * and could not go to a competitor that has received a later one meanwhile.
 *
 * <p>Each share gets an equal part, which may be 0. A share without credit <i>watches</i>: its leader announces a message instead of
 * sending it. That share then gets credit, which the others yield if there is no more.
 */
record ExactCredit(PendingRequests requests, Registry registry, ByteGrants bytes) {
    /** What one share knows about its leader. A recall or a new link resets it. */
    static final class Watch {
        private boolean armed;
        private boolean announced;

        /** Its leader keeps a message until it gets credit or a drain. */
        private boolean awaited;
        /** It has given up its credit, but messages may still be on their way. */
        private boolean yielding;

        boolean isYielding() {
            return yielding;
        }
    }

    /** Whether a share's credit comes from here. */
    boolean serves(ConsumerState share) {
        return share.window.exact
                && share.window.isOfSeveral()
                && share.state == ConsumerState.State.OPEN
                && requests.isLive(share.partition());
    }

    private List<ConsumerState> served(int consumerId) {
        return registry.shares(consumerId).stream().filter(this::serves).toList();
    }

    void grant(int consumerId) {
        List<ConsumerState> shares = served(consumerId);
        long room = shares.isEmpty() ? 0 : shares.get(0).window.room();
        if (room <= 0) {
            return;
        }
        ReceiveWindow window = shares.get(0).window;
        long part = room / window.shares();
        long free = room - shares.stream().mapToLong(ConsumerState::granted).sum();
        boolean starves = false;
        for (int i = 1, last = window.lastServed; i <= shares.size(); i++) {
            int index = (last + i) % shares.size();
            ConsumerState share = shares.get(index);
            Watch watch = share.watch;
            if (watch.yielding || share.granted() > part / 2) {
                continue;
            }
            long due = Math.min(free, Math.max(part, watch.announced ? 1 : 0) - share.granted());
            if (due > 0) {
                window.lastServed = watch.announced ? index : window.lastServed;
                free -= due;
                share.onGranted(due);
                send(share, due);
            } else if (watch.announced) {
                starves = true;
            } else if (share.granted() == 0 && !watch.armed) {
                send(share, 0);
            }
        }
        if (starves) {
            shares.stream()
                    .filter(share -> share.granted() > part && !share.watch.yielding && !share.bytes.isAwaited())
                    .forEach(this::reclaim);
        }
    }

    private void send(ConsumerState share, long credit) {
        share.window.exchanges++;
        share.watch.armed = credit == 0;
        share.watch.announced = false;
        share.watch.awaited = false;
        requests.uplink.send(new ClientFrame.Credit(share.partition(), share.wireId(), (int) credit));
    }

    private void reclaim(ConsumerState share) {
        Watch watch = share.watch;
        watch.yielding = true;
        send(share, 0);
        drain(share, () -> {
            if (share.watch == watch) {
                watch.yielding = false;
                if (share.bytes.isAwaited() && share.granted() > 0) {
                    send(
                            share,
                            share.granted()); // it has a message; else credit and loan could miss each other for ever
                } else {
                    share.onGranted(-share.granted());
                }
                grant(share.id());
            }
            declineUnserved(share.id());
            bytes.grant(share);
        });
    }

    void onAnnounced(ConsumerState share) {
        share.window.exchanges++;
        if (serves(share) && (share.watch.armed || share.granted() == 0)) {
            share.watch.armed = false;
            share.watch.announced = true;
            share.watch.awaited = true;
            grant(share.id());
            declineUnserved(share.id());
        }
    }

    /** A drain tells a leader to turn to the next consumer. Credit that another share is yielding is worth the wait. */
    private void declineUnserved(int consumerId) {
        List<ConsumerState> shares = served(consumerId);
        boolean expectsCredit = shares.stream().anyMatch(share -> share.watch.yielding);
        for (ConsumerState share : shares) {
            if (share.watch.awaited && !expectsCredit) {
                share.watch.awaited = false;
                drain(share, () -> {});
            }
        }
    }

    private void drain(ConsumerState share, Runnable then) {
        requests.submit(Request.of(
                share.partition(),
                Request.Repetition.PER_LINK,
                id -> new ClientFrame.Drain(share.partition(), id, share.wireId()),
                Completion.of(done -> then.run(), lost -> {})));
    }

    /** Whether a message may be available although every share has responded to a drain that began at this count of exchanges. */
    boolean mayHaveMore(ReceiveWindow window, int consumerId, long exchanges) {
        return window.exact
                && window.room() > 0
                && (window.exchanges != exchanges
                        || served(consumerId).stream()
                                .anyMatch(share -> share.watch.announced || share.watch.yielding));
    }
}
