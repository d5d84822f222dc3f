package io.corduroy.artemis;

import io.corduroy.artemis.wire.Request;
import io.corduroy.artemis.wire.Response;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Nothing;
import io.corduroy.protocol.ErrorCode;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Grants a session's producers their credit. A call that waits for 30 seconds fails the client's whole connection, so a full
 * destination that blocks stores what has arrived and withholds the credit for more.
 *
 * <p>One that rejects can reach a client that waits for nothing only through a refusal of credit, which makes the next send throw.
 * The latest rejected message then shows when there is room again: its sender takes it for sent, so it may be repeated.
 */
final class ProducerCredit {
    /** A larger message can be repeated only if its address had rejected one before, or every send would hold it twice. */
    static final int SMALL_BYTES = 128 << 10;

    /** A message is not kept if all of a node's sessions together would keep more. The next sends then find out. */
    static final int MAX_KEPT_BYTES_OF_NODE = 4 << 20;

    /** Beyond so many messages, a client is slowed by their responses instead. */
    static final int MAX_BEYOND_LIMIT = 4_096;

    /** For so many addresses, a rejection that no caller waits for makes a later send throw. */
    static final int MAX_FLAGGED_ADDRESSES = 16;

    private final CoreSession session;

    /** The addresses whose credit is withheld, or that have rejected a send as full. */
    private final Map<String, Account> accounts = new HashMap<>(0);

    private boolean isUsed;
    private boolean closed;
    private int beyondLimit;
    private long sendCount;

    /** A message, and how to send it again. */
    record Repeatable(int heapBytes, Consumer<Completion<Nothing>> send) {}

    private static final class Account {
        int beyondLimit;
        long requestedBytes;
        long latestSent;
        long latestRejected;
        boolean rejected;

        /** Whether the client has been told of the rejection. From then on, it gets credit only if there is room. */
        boolean told;

        boolean checking;

        /** Whether it has stored no message since its latest rejection. */
        boolean mayBeFull;

        @Nullable
        Repeatable kept;
    }

    ProducerCredit(CoreSession session) {
        this.session = session;
    }

    void request(Request.ProducerCredit request) {
        isUsed = true;
        accountOf(request.address()).requestedBytes += Math.max(0, request.bytes());
        grant(request.address());
    }

    private Account accountOf(String address) {
        return accounts.computeIfAbsent(address, first -> new Account());
    }

    /** See {@link io.corduroy.gateway.OutboundMessage#withholdCredit}. */
    @Nullable
    Supplier<Runnable> withholderOf(String address) {
        return isUsed && beyondLimit < MAX_BEYOND_LIMIT ? () -> withhold(address) : null;
    }

    private Runnable withhold(String address) {
        Account account = accountOf(address);
        account.beyondLimit++;
        beyondLimit++;
        return () -> {
            account.beyondLimit--;
            beyondLimit--;
            grant(address);
        };
    }

    /** Returns the send's number. An earlier message must not be stored behind it. */
    long onSending(String address) {
        sendCount++;
        Account account = accounts.get(address);
        if (account != null) {
            account.latestSent = sendCount;
            drop(account);
        }
        return sendCount;
    }

    /** Call when the earlier sends have ended. */
    void onStored(String address, long number) {
        Account account = accounts.get(address);
        if (account != null && number > account.latestRejected) {
            drop(account);
            account.mayBeFull = false;
            removeIfIdle(address, account);
        }
    }

    /** Whether a message has to stay at hand while it is sent, in case it is rejected. */
    boolean mayKeep(String address, int heapBytes) {
        Account account = accounts.get(address);
        return heapBytes <= (account != null && account.mayBeFull ? MAX_KEPT_BYTES_OF_NODE : SMALL_BYTES);
    }

    /** A full destination has rejected a send that no caller waits for. */
    void onRejected(String address, long number, @Nullable Repeatable message) {
        if (!isUsed || closed || (accounts.size() >= MAX_FLAGGED_ADDRESSES && !accounts.containsKey(address))) {
            return;
        }
        Account account = accountOf(address);
        account.rejected = true;
        account.mayBeFull = true;
        if (number > account.latestRejected) {
            account.latestRejected = number;
            drop(account);
            if (message != null) {
                account.kept = message;
                if (session.client.socket.keptBytes.addAndGet(message.heapBytes()) > MAX_KEPT_BYTES_OF_NODE) {
                    drop(account);
                }
            }
        }
    }

    private void drop(Account account) {
        if (account.kept != null) {
            session.client.socket.keptBytes.addAndGet(-account.kept.heapBytes());
            account.kept = null;
        }
    }

    void grant(String address) {
        Account account = accounts.get(address);
        if (account == null || account.beyondLimit > 0 || account.checking) {
            return;
        }
        if (account.told && account.requestedBytes > 0) {
            long latestSent = account.latestSent;
            account.checking = true;
            session.replies.reserve().end(() -> checkRoom(address, account, account.latestSent != latestSent));
        } else {
            respond(address, account);
        }
    }

    /** The earlier sends have ended. Without a message to repeat, the next ones find out. */
    private void checkRoom(String address, Account account, boolean isSending) {
        Consumer<Boolean> onKnown = isFull -> {
            if (!isFull) {
                account.mayBeFull &= account.kept == null;
                drop(account);
            }
            account.checking = false;
            account.rejected = isFull;
            account.told = isFull;
            if (account.beyondLimit == 0) {
                respond(address, account);
            }
        };
        Repeatable message = account.kept;
        if (isSending || message == null) {
            onKnown.accept(isSending);
            return;
        }
        message.send()
                .accept(Completion.of(
                        stored -> onKnown.accept(false),
                        failure -> onKnown.accept(failure.code() == ErrorCode.RESOURCE_EXHAUSTED)));
    }

    private void respond(String address, Account account) {
        if (account.requestedBytes > 0) {
            int bytes = (int) Math.min(Integer.MAX_VALUE, account.requestedBytes);
            session.replies.write(new Response.ProducerCredit(bytes, address, account.rejected));
            account.requestedBytes = 0;
            account.told = account.rejected;
        }
        removeIfIdle(address, account);
    }

    private void removeIfIdle(String address, Account account) {
        if (!account.rejected
                && !account.mayBeFull
                && !account.checking
                && account.beyondLimit == 0
                && account.requestedBytes == 0) {
            accounts.remove(address, account);
        }
    }

    void close() {
        closed = true;
        accounts.values().forEach(this::drop);
    }
}
