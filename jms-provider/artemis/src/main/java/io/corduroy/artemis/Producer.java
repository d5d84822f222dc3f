package io.corduroy.artemis;

import io.corduroy.artemis.message.CoreNames;
import io.corduroy.artemis.message.Messages;
import io.corduroy.artemis.wire.Request;
import io.corduroy.artemis.wire.Response;
import io.corduroy.artemis.wire.Routing;
import io.corduroy.artemis.wire.WireMessage;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Nothing;
import io.corduroy.client.error.JmsExceptions;
import io.corduroy.gateway.OutboundMessage;
import io.corduroy.gateway.Sender;
import io.corduroy.gateway.Transaction;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.ErrorCode;
import io.corduroy.transport.MalformedFrameException;
import jakarta.jms.JMSException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends a session's messages. A call that waits for 30 seconds fails the client's whole connection, so a full destination
 * stores what has arrived and withholds the credit for more.
 */
final class Producer {
    /** Beyond so many messages, a client is slowed by their responses instead. */
    private static final int MAX_BEYOND_LIMIT = 4_096;

    /** For so many addresses, a rejection that no caller waits for makes a later send throw. */
    private static final int MAX_FLAGGED_ADDRESSES = 16;

    private final CoreSession session;
    private final CoreClient client;
    private final int maxBytes;

    /** The addresses whose credit is withheld, or that have rejected a send as full. */
    private final Map<String, Account> accounts = new HashMap<>(0);

    private @Nullable Sender sender;
    private Uploads.@Nullable Upload upload;
    private boolean usesCredit;
    private int beyondLimit;
    private int latestBytes;

    private static final class Account {
        int beyondLimit;
        long requestedBytes;
        boolean rejected;

        /** Whether the client has been told of the rejection. From then on, it gets credit only if the queue has room. */
        boolean told;

        boolean checking;
    }

    Producer(CoreSession session) {
        this.session = session;
        client = session.client;
        maxBytes = client.socket.gateway.maxMessageBytes();
    }

    private Sender sender() {
        if (sender == null) {
            sender = client.connection().sender(client.socket.gateway.newSenderKey());
        }
        return sender;
    }

    void send(WireMessage message, boolean awaited, long correlation) {
        send(addressOf(message), awaited, correlation, whole -> whole.onDone(message));
    }

    private String addressOf(WireMessage message) {
        return message.address().isEmpty() ? session.mode.defaultAddress() : message.address();
    }

    private void send(String address, boolean awaited, long correlation, Consumer<Completion<WireMessage>> source) {
        Transaction transaction;
        try {
            transaction = session.transactions.ofSend();
        } catch (JMSException e) {
            source.accept(Completion.ignored());
            outcomeOf(address, awaited, correlation, null).onFailed(JmsExceptions.failureOf(e));
            return;
        }
        Completion<Nothing> outcome = outcomeOf(address, awaited, correlation, transaction);
        source.accept(outcome.after(message -> {
            if (address.equals(Management.ADDRESS)) {
                new Management(session, reply -> sender().send(reply, null, outcome)).execute(message, outcome);
            } else {
                client.addresses.resolveForSend(
                        address,
                        Messages.routingOf(message),
                        outcome.after(to -> transmit(message, address, to, transaction, outcome)));
            }
        }));
    }

    /** A failure that the application cannot learn of fails its transaction, or is logged. */
    private Completion<Nothing> outcomeOf(
            String address, boolean awaited, long correlation, @Nullable Transaction transaction) {
        if (!awaited && transaction != null) { // the commit waits for it
            return Completion.of(done -> {}, transaction::fail);
        }
        Replies.Slot slot = session.replies.reserve();
        if (awaited) {
            return Completion.of(done -> slot.respond(new Response.Done(correlation)), failure -> {
                if (transaction != null) {
                    transaction.fail(failure);
                }
                slot.fail(failure, correlation);
            });
        }
        return Completion.of(done -> slot.end(() -> {}), failure -> {
            if (failure.code() == ErrorCode.RESOURCE_EXHAUSTED
                    && usesCredit
                    && accounts.size() < MAX_FLAGGED_ADDRESSES) {
                accountOf(address).rejected = true;
            }
            client.socket.warn("a send failed, and no caller waits for it", failure.text());
            slot.end(() -> {});
        });
    }

    private void transmit(
            WireMessage message,
            String address,
            DestinationName to,
            @Nullable Transaction transaction,
            Completion<Nothing> outcome) {
        latestBytes = message.heapBytes();
        Completion<Nothing> sent = to.kind().isTemporary() ? droppingIfGone(outcome) : outcome;
        Sender.Inflation plain = () -> {
            OutboundMessage converted = Messages.toGateway(message, to, maxBytes);
            converted.bare = to.equals(CoreNames.of(DestinationName.Kind.QUEUE, address))
                    && Messages.routingOf(message) == Routing.UNSTATED;
            converted.withholdCredit =
                    usesCredit && beyondLimit < MAX_BEYOND_LIMIT ? () -> withholdCredit(address) : null;
            return converted;
        };
        if (Messages.isCompressed(message)) {
            sender().sendInflated(message.heapBytes(), plain, transaction, sent);
        } else {
            sender().send(plain, transaction, sent);
        }
    }

    /** Artemis accepts a reply to a requester that has left. An error would make the service repeat its work. */
    private Completion<Nothing> droppingIfGone(Completion<Nothing> outcome) {
        return Completion.of(outcome::onDone, failure -> {
            if (failure.code() == ErrorCode.DESTINATION_UNKNOWN) {
                client.socket.warn("a reply was dropped", failure.text());
                outcome.onDone(Nothing.NOTHING);
            } else {
                outcome.onFailed(failure);
            }
        });
    }

    // Large messages

    /** A client abandons a message whose body it fails to read, and reports that to the application. */
    void beginLarge(WireMessage head) throws MalformedFrameException {
        endUpload();
        upload = client.uploads.begin(head, () -> grantCredit(addressOf(head)));
    }

    void continueLarge(Request.SendChunk chunk) {
        Uploads.Upload current = upload;
        if (current == null) { // a failover has interrupted it
            outcomeOfChunk(chunk).onFailed(Failure.invalid("message not sent: the beginning of its body is missing"));
            return;
        }
        current.add(chunk.bytes());
        if (chunk.last()) {
            upload = null;
            send(addressOf(current.head), chunk.awaited(), chunk.correlation(), current::end);
            grantCredit(addressOf(current.head));
        } else if (chunk.awaited()) {
            outcomeOfChunk(chunk).onDone(Nothing.NOTHING);
        }
    }

    private Completion<Nothing> outcomeOfChunk(Request.SendChunk chunk) {
        return outcomeOf("", chunk.awaited(), chunk.correlation(), null);
    }

    private void endUpload() {
        Uploads.Upload abandoned = upload;
        upload = null;
        if (abandoned != null) {
            abandoned.discard();
            grantCredit(addressOf(abandoned.head));
        }
    }

    // Credit

    void requestCredit(Request.ProducerCredit request) {
        usesCredit = true;
        accountOf(request.address()).requestedBytes += Math.max(0, request.bytes());
        grantCredit(request.address());
    }

    private Account accountOf(String address) {
        return accounts.computeIfAbsent(address, first -> new Account());
    }

    private Runnable withholdCredit(String address) {
        Account account = accountOf(address);
        account.beyondLimit++;
        beyondLimit++;
        return () -> {
            account.beyondLimit--;
            beyondLimit--;
            grantCredit(address);
        };
    }

    private void grantCredit(String address) {
        Account account = accounts.get(address);
        if (account == null
                || account.beyondLimit > 0
                || account.checking
                || (upload != null && !upload.mayGrow() && address.equals(addressOf(upload.head)))) {
            return;
        }
        if (account.told && account.requestedBytes > 0) {
            checkRoom(address, account);
        } else {
            respond(address, account);
        }
    }

    /** Where the room is unknown, as for a topic, the next sends find out. */
    private void checkRoom(String address, Account account) {
        Consumer<Boolean> onKnown = isFull -> {
            account.checking = false;
            account.rejected = isFull;
            account.told = isFull;
            respond(address, account);
        };
        account.checking = true;
        client.connection()
                .lookups()
                .queue(
                        CoreNames.of(DestinationName.Kind.QUEUE, address),
                        Completion.of(
                                found -> onKnown.accept(
                                        found.filter(queue -> queue.messages() > 0 && queue.roomBytes() <= latestBytes)
                                                .isPresent()),
                                unknown -> onKnown.accept(false)));
    }

    private void respond(String address, Account account) {
        if (account.requestedBytes > 0) {
            int bytes = (int) Math.min(Integer.MAX_VALUE, account.requestedBytes);
            session.replies.write(new Response.ProducerCredit(bytes, address, account.rejected));
            account.requestedBytes = 0;
            account.told = account.rejected;
        }
        if (!account.rejected && account.beyondLimit == 0) {
            accounts.remove(address);
        }
    }

    void close() {
        endUpload();
        if (sender != null) {
            sender.close();
        }
    }
}
