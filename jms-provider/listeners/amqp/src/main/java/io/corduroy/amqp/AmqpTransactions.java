package io.corduroy.amqp;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Nothing;
import io.corduroy.gateway.GatewayConnection;
import io.corduroy.gateway.GatewayTransaction;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import org.apache.qpid.protonj2.types.Binary;
import org.apache.qpid.protonj2.types.transactions.TransactionErrors;
import org.jspecify.annotations.Nullable;

/** A connection's open transactions. */
final class AmqpTransactions {
    /** A transaction, and the deliveries whose outcomes depend on it. */
    record Work(GatewayTransaction transaction, List<SentDelivery> retired) {}

    /** Sends whose last frame has not arrived. Their transactions cannot commit. */
    final Set<IncomingLink.Incoming> unfinished = new HashSet<>(0);

    private final GatewayConnection calls;
    private final Map<Binary, Work> open = new HashMap<>(0);

    /** Random, so that an ID from before a reconnect matches nothing. */
    private long lastId = ThreadLocalRandom.current().nextLong();

    AmqpTransactions(GatewayConnection calls) {
        this.calls = calls;
    }

    Binary declare() {
        Binary id = new Binary(ByteBuffer.allocate(Long.BYTES).putLong(++lastId).array());
        open.put(id, new Work(calls.transaction(), new ArrayList<>()));
        return id;
    }

    Work find(Binary id) throws AmqpException {
        Work work = open.get(id);
        if (work == null) {
            throw new AmqpException(TransactionErrors.UNKNOWN_ID, "this connection has no such transaction");
        }
        return work;
    }

    /** Makes the commit fail, if the transaction is open. */
    void doom(@Nullable Binary id, String why) {
        Optional.ofNullable(open.get(id)).ifPresent(work -> work.transaction().fail(Failure.invalid(why)));
    }

    void discharge(Binary id, boolean commits, Completion<Nothing> completion) {
        if (unfinished.stream().anyMatch(each -> id.equals(each.transactionId))) {
            doom(id, "a message had not arrived completely");
        }
        Work work = Objects.requireNonNull(open.remove(id));
        if (commits) {
            work.transaction()
                    .commit(Completion.of(
                            done -> {
                                work.retired().forEach(SentDelivery::onCommitted);
                                completion.onDone(done);
                            },
                            failure -> {
                                completion.onFailed(failure);
                                ConsumerLink.onRolledBack(work.retired());
                            }));
        } else {
            work.transaction().rollback(completion);
            ConsumerLink.onRolledBack(work.retired());
        }
    }
}
