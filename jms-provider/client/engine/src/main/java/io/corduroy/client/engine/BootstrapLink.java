package io.corduroy.client.engine;

import io.corduroy.protocol.admin.Inspection;
import io.corduroy.protocol.codec.FrameCheck;
import io.corduroy.protocol.frame.ClientFrame.Bye;
import io.corduroy.protocol.frame.ClientFrame.Command;
import io.corduroy.protocol.frame.ClientFrame.Hello;
import io.corduroy.protocol.frame.ServerFrame.Refused;
import io.corduroy.protocol.value.AccessTokens;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.ProtocolVersion;
import io.corduroy.protocol.value.Times;
import io.corduroy.transport.loop.Log;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Opens the first link to a broker, and reconnects when no link is left.
 *
 * <pre>
 *   IDLE → CONNECTING → GREETING → READY
 *              ↑   \        |        |
 *              |    ↘       ↓        ↓
 *              +---- WAITING ←-------+      any → ENDED
 * </pre>
 *
 * Addresses are tried in order, with a backoff after each failed round. If there are several, an unresponsive one is
 * skipped: its host may be up and its process stopped. A reconnect waits longer for it in each round, but
 * {@linkplain NodeLinks#probeFrom tries the others} meanwhile. Reconnecting ends at the timeout or on a permanent rejection.
 * The first connection fails once all addresses have been tried, unless one has reported a running election or was
 * skipped. A skipped node may have just started, and gets two more rounds.
 */
final class BootstrapLink {

    private static final Log LOG = Log.of(BootstrapLink.class);

    /** Handshake timeout per address if there are several. It doubles with each round. */
    private static final int HANDSHAKE_TIMEOUT_MS = 1_000;

    /** Extra time for a node to check a new password: sending a wrong one to the next node too could lock the account. */
    private static final int LOGIN_MS = 6_000;

    private static final int MAX_DOUBLINGS = 5;

    /** Rounds before a first connection gives up on unresponsive addresses: 7 seconds for each in total. */
    private static final int MAX_TIMEOUT_ROUNDS = 3;

    /** How long a first connection waits for an election, which takes 2 seconds, or 5 after a network partition. */
    private static final int ELECTION_MS = 10_000;

    enum State {
        IDLE,
        CONNECTING,
        GREETING,
        READY,
        WAITING,
        ENDED
    }

    private final EngineConfig config;
    private final NodeLinks links;
    private final Backoff backoff;

    private String clientId;
    private State state = State.IDLE;
    private int link;
    private int nextAddress;
    private int triedInRound;
    private int roundsLeft;
    private boolean everReady;
    private boolean loginPending;
    private String lastLoss = "";
    private long disconnectedSinceMs = Long.MAX_VALUE;
    private long retryAtMs = Long.MAX_VALUE;
    private int rounds;
    private long electedByMs = Long.MIN_VALUE;
    private long handshakeDeadlineMs = Long.MAX_VALUE;
    private boolean addressTimedOut; // an address timed out in this round

    BootstrapLink(EngineConfig config, NodeLinks links, RandomGenerator random) {
        this.config = config;
        this.links = links;
        this.backoff = new Backoff(config.firstBackoffMs(), config.maxBackoffMs(), random);
        this.clientId = config.clientId();
        this.roundsLeft = config.connectRounds();
    }

    boolean isReady() {
        return state == State.READY;
    }

    /** Why the last link was lost, or could not be used. */
    String lastLoss() {
        return lastLoss;
    }

    String clientId() {
        return clientId;
    }

    /** Starts connecting, from the first address. */
    void connect(long nowMs) {
        if (disconnectedSinceMs == Long.MAX_VALUE) {
            disconnectedSinceMs = nowMs;
        }
        connectNext(nowMs);
    }

    /** Reconnects with another client identifier. */
    void reconnectAs(String newClientId, long nowMs) {
        if (state == State.READY || state == State.GREETING || state == State.CONNECTING) {
            links.close(link, "the client identifier is set");
        }
        clientId = newClientId;
        everReady = false; // as for a first connection: no work is in flight that would justify retrying longer
        roundsLeft = config.connectRounds();
        disconnectedSinceMs = nowMs;
        connectNext(nowMs);
    }

    void onOpened() {
        change(State.GREETING, "link " + link + " is open");
        if ((!everReady || loginPending) && !config.password().isEmpty()) {
            handshakeDeadlineMs = Times.plus(handshakeDeadlineMs, LOGIN_MS);
            wake();
        }
        links.send(link, hello(clientId));
    }

    /** Why a server could not read the handshake with this client identifier; empty if it can. */
    Optional<String> problemOfHello(String id) {
        int tokenBytes = AccessTokens.isJwt(config.password()) ? AccessTokens.MAX_BYTES : 0;
        return FrameCheck.problemOf(
                hello(id), config.resumable() ? FrameCheck.MAX_HELLO_BYTES + tokenBytes : Integer.MAX_VALUE);
    }

    private Hello hello(String id) {
        return new Hello(
                ProtocolVersion.OLDEST,
                ProtocolVersion.NEWEST,
                config.instance(),
                id,
                config.user(),
                config.password(),
                config.heartbeatMs(),
                config.resumable(),
                // An inspection settles for a node without a quorum only at its start, after trying every address.
                rounds == 0 || everReady ? Inspection.unmark(config.product()) : config.product());
    }

    void onWelcome() {
        change(State.READY, "welcome");
        everReady = true;
        triedInRound = 0;
        rounds = 0;
        electedByMs = Long.MIN_VALUE;
    }

    /** Resets the reconnect timeout and the backoff. */
    void onHealthy() {
        disconnectedSinceMs = Long.MAX_VALUE;
        backoff.onSuccess();
    }

    /** Marks a partition as fully resumed. */
    void onServed(int partition) {
        onHealthy();
        links.onServed(partition);
    }

    /** Handles a retriable rejection by a partition, which must then be attached again. */
    void onRetriableRejection(int partition, String why, long nowMs) {
        links.onRetriableRejection(partition, why, nowMs);
    }

    /** The protocol version spoken with an attached partition. It can change when another node becomes its leader. */
    int version(int partition) {
        return links.version(partition);
    }

    boolean isLinked(int partition) {
        return links.isLinked(partition);
    }

    /** The number of the link to an attached partition. */
    int linkTo(int partition) {
        return links.linkTo(partition);
    }

    void send(Command command) {
        links.send(link, command);
    }

    /**
     * Handles a lost or unusable link.
     *
     * @return true if the uplink reconnects, false if this was the last attempt
     */
    boolean onLost(String why, long nowMs) {
        loginPending = false;
        lastLoss = why;
        boolean wasReady = state == State.READY;
        if (disconnectedSinceMs == Long.MAX_VALUE) {
            disconnectedSinceMs = nowMs;
        }
        if (isOutOfTime(nowMs)) {
            change(State.ENDED, why);
            return false;
        }
        if (!wasReady) {
            triedInRound++;
        }
        boolean roundIsOver = triedInRound >= config.addresses().size();
        if (roundIsOver) {
            triedInRound = 0;
            rounds++;
            boolean mayRespondLater = nowMs < electedByMs || (addressTimedOut && rounds < MAX_TIMEOUT_ROUNDS);
            addressTimedOut = false;
            roundsLeft -= mayRespondLater ? 0 : 1;
            if (!everReady && roundsLeft <= 0) {
                change(State.ENDED, why);
                return false;
            }
        }
        nextAddress = (nextAddress + 1) % config.addresses().size();
        // Back off after losing a working link too: all other clients have lost theirs at the same time.
        if (roundIsOver || wasReady) {
            retryAtMs = nowMs + backoff.onFailure();
            change(State.WAITING, why);
            wake();
        } else {
            connectNext(nowMs);
        }
        return true;
    }

    /**
     * Handles a rejected handshake.
     *
     * @return true if the uplink reconnects
     */
    boolean onRefused(Refused refusal, long nowMs) {
        links.close(link, "refused by the broker");
        if (refusal.code() == ErrorCode.LOGIN_PENDING) { // no outage, and another node would compute the hash again
            loginPending = true;
            disconnectedSinceMs = nowMs;
            connectNext(nowMs);
            return true;
        }
        // After a failover all clients authenticate at once, and the user directory may be slow or down.
        boolean isBusy = everReady && state != State.READY && refusal.code() == ErrorCode.RESOURCE_EXHAUSTED;
        if (!refusal.code().passes() && !isBusy) {
            change(State.ENDED, refusal.text());
            return false;
        }
        if (refusal.code() == ErrorCode.NOT_LEADER && electedByMs == Long.MIN_VALUE) {
            electedByMs = nowMs + ELECTION_MS;
        }
        return onLost(refusal.text(), nowMs);
    }

    /** Closes the link and tries the next address. */
    private boolean restart(String why, long nowMs) {
        links.close(link, why);
        return onLost(why, nowMs);
    }

    /**
     * Runs due retries and timeouts.
     *
     * @return false if no link, or no leader of some partition, was found in time
     */
    boolean onTimer(long nowMs) {
        if (state == State.IDLE || state == State.ENDED) {
            return true;
        }
        if (state == State.READY) {
            return config.reconnectTimeoutMs() < 0 || !isOverdue(nowMs);
        }
        if (isOutOfTime(nowMs)) {
            if (state != State.WAITING) {
                links.close(link, "timed out");
            }
            change(State.ENDED, "no broker was found in time");
            return false;
        }
        if (state == State.WAITING && nowMs >= retryAtMs) {
            connectNext(nowMs);
        } else if (state != State.WAITING && nowMs >= handshakeDeadlineMs) {
            addressTimedOut = true;
            return restart(config.addresses().get(nextAddress) + " does not respond", nowMs);
        } else {
            wake();
        }
        return true;
    }

    private boolean isOverdue(long nowMs) {
        Optional<String> overdue = links.overdue(nowMs, config.reconnectTimeoutMs());
        overdue.ifPresent(why -> {
            lastLoss = why;
            links.close(link, why);
            change(State.ENDED, why);
        });
        return overdue.isPresent();
    }

    void end() {
        if (state == State.READY) {
            links.closeAfter(new Bye());
        } else if (state == State.CONNECTING || state == State.GREETING) {
            links.close(link, "the connection is closed");
        }
        change(State.ENDED, "closed");
    }

    private boolean isOutOfTime(long nowMs) {
        return everReady
                && config.reconnectTimeoutMs() >= 0
                && nowMs - disconnectedSinceMs >= config.reconnectTimeoutMs();
    }

    private void connectNext(long nowMs) {
        link++;
        handshakeDeadlineMs = config.addresses().size() == 1
                ? Long.MAX_VALUE
                : nowMs + ((long) HANDSHAKE_TIMEOUT_MS << Math.min(rounds, MAX_DOUBLINGS));
        change(State.CONNECTING, "link " + link + " to " + config.addresses().get(nextAddress));
        retryAtMs = Long.MAX_VALUE;
        wake();
        links.connect(link, config.addresses().get(nextAddress));
        if (everReady && rounds > 0 && !loginPending && config.addresses().size() > 1) {
            links.probeFrom(nowMs + NodeLinks.PROBE_MS);
        }
    }

    private void wake() {
        long timeIsOverMs = everReady && config.reconnectTimeoutMs() >= 0 && disconnectedSinceMs != Long.MAX_VALUE
                ? Times.plus(disconnectedSinceMs, config.reconnectTimeoutMs())
                : Long.MAX_VALUE;
        links.wakeAt(Math.min(timeIsOverMs, state == State.WAITING ? retryAtMs : handshakeDeadlineMs));
    }

    private void change(State to, String why) {
        LOG.debug("uplink: {} -> {}: {}", state, to, why);
        state = to;
        if (to == State.READY || to == State.ENDED) {
            links.wakeAt(Long.MAX_VALUE);
        }
    }
}
