package io.corduroy.artemis;

import io.corduroy.artemis.wire.CoreRequest;
import io.corduroy.artemis.wire.CoreResponse;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Nothing;
import io.corduroy.gateway.Gateway;
import io.corduroy.gateway.OutcomeJoiner;
import io.corduroy.gateway.Sender;
import io.corduroy.protocol.DestinationName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Grants a session's producers their credit, after asking the broker for room. A call that waits for 30 seconds fails the
 * client's whole connection, so a full destination that blocks stores what has arrived and withholds the credit for more. One that
 * rejects can reach a client that waits for nothing only through a refusal of credit, which makes the next send throw.
 */
final class ProducerCredit {
    /** Beyond so many messages, a client is slowed by their responses instead. */
    static final int MAX_BEYOND_LIMIT = 4_096;

    private final CoreSession session;
    private final Supplier<Sender> sender;

    /** The addresses whose credit is requested or withheld. */
    private final Map<String, Account> accounts = new HashMap<>(0);

    private boolean isUsed;
    private boolean closed;
    private int beyondLimit;

    private static final class Account {
        int beyondLimit;
        long requestedBytes;
        boolean checking;
    }

    ProducerCredit(CoreSession session, Supplier<Sender> sender) {
        this.session = session;
        this.sender = sender;
    }

    /** Whether the client needs credit to send. */
    boolean isUsed() {
        return isUsed;
    }

    void request(CoreRequest.ProducerCredit request) {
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

    private void grant(String address) {
        Account account = accounts.get(address);
        if (account == null || account.checking || isWithheld(account)) {
            return;
        } else if (account.requestedBytes == 0) {
            accounts.remove(address);
            return;
        }
        account.checking = true;
        Completion<Nothing> checked =
                Completion.of(room -> respond(address, account, false), full -> respond(address, account, true));
        session.client.addresses.findTargets(
                address,
                Completion.of(
                        targets -> checkRoom(address, targets, checked), failure -> checked.onDone(Nothing.NOTHING)));
    }

    private boolean isWithheld(Account account) {
        return closed || account.beyondLimit > 0;
    }

    private void checkRoom(String address, List<DestinationName> targets, Completion<Nothing> completion) {
        if (closed || targets.isEmpty()) {
            completion.onDone(Nothing.NOTHING);
            return;
        }
        int handles = Gateway.handlesOf(address);
        session.client.socket.addHandles(handles);
        OutcomeJoiner all = new OutcomeJoiner();
        targets.forEach(each -> sender.get().checkRoom(each, all.part()));
        all.then(completion.precededBy(() -> session.client.socket.addHandles(-handles)));
    }

    private void respond(String address, Account account, boolean refused) {
        account.checking = false;
        if (!isWithheld(account)) {
            accounts.remove(address);
            int bytes = (int) Math.min(Integer.MAX_VALUE, account.requestedBytes);
            session.replies.write(new CoreResponse.ProducerCredit(bytes, address, refused));
        }
    }

    void close() {
        closed = true;
    }
}
