package io.corduroy.client.xa;

import io.corduroy.client.engine.ClientEngine;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.EngineCalls;
import io.corduroy.client.error.JmsExceptions;
import io.corduroy.client.link.ConnectionCore;
import io.corduroy.client.link.TransactionWait;
import io.corduroy.protocol.frame.ServerFrame.BranchEntry;
import jakarta.jms.JMSException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import javax.transaction.xa.XAException;
import org.jspecify.annotations.Nullable;

/** Makes the requests of XA steps over one connection, and waits for each on the transaction manager's thread. */
final class XACalls implements EngineCalls {

    /** Effectively unlimited: a lost connection fails its requests earlier. */
    private static final long FOR_EVER_MS = TimeUnit.DAYS.toMillis(1);

    private final ConnectionCore core;
    private final @Nullable TransactionWait wait;
    private volatile long identity;

    XACalls(ConnectionCore core) {
        this(core, null);
    }

    /** @param wait for requests about one session's work, whose sends a full destination may block */
    XACalls(ConnectionCore core, @Nullable TransactionWait wait) {
        this.wait = wait;
        this.core = core;
    }

    /** The broker's identity, the same on all its connections. */
    long identity() throws XAException {
        if (identity == 0) {
            identity = knownIdentity();
            if (identity == 0) { // a new cluster has none until its first partition has a leader: wait for that
                this.<List<BranchEntry>>ask((engine, completion) -> engine.recoverBranches(1, completion));
                identity = knownIdentity();
            }
        }
        if (identity == 0) {
            throw XAErrors.of(XAException.XAER_RMFAIL, "the cluster is still starting; try again");
        }
        return identity;
    }

    private long knownIdentity() throws XAException {
        return this.<Long>ask((engine, completion) -> completion.onDone(engine.brokerIdentity()));
    }

    @Override
    public <T> void call(BiConsumer<ClientEngine, Completion<T>> request, Completion<T> completion) {
        try {
            completion.onDone(await(request));
        } catch (JMSException e) {
            completion.onFailed(JmsExceptions.failureOf(e));
        }
    }

    private <T> T ask(BiConsumer<ClientEngine, Completion<T>> question) throws XAException {
        try {
            return await(question);
        } catch (JMSException e) {
            throw XAErrors.of(XAException.XAER_RMFAIL, "the broker is unreachable", e);
        }
    }

    /** Always waits for the outcome. An interrupt affects it only if a full destination blocks the work's sends. */
    private <T> T await(BiConsumer<ClientEngine, Completion<T>> question) throws JMSException {
        if (wait != null) {
            return wait.await(core.requestNow(question));
        }
        Optional<T> response = core.askQuietly(FOR_EVER_MS, question);
        return response.orElseThrow(() -> new JMSException("no response from the broker", "CONNECTION_LOST"));
    }
}
