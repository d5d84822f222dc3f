package io.corduroy.client.routing;

import io.corduroy.client.engine.ConsumerSpec;
import io.corduroy.client.engine.Nothing;
import io.corduroy.client.link.ConnectionCore;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.ErrorCode;
import io.corduroy.protocol.frame.ClientFrame.OpenConsumer.Mode;
import io.corduroy.protocol.routing.VirtualQueue;
import jakarta.jms.JMSException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntSupplier;

/** Binds consumer queues to their virtual topics. */
record VirtualBindings(ConnectionCore core, BrokerCatalog catalog, IntSupplier sessionIds, IntSupplier consumerIds) {
    private static final Set<String> LASTING_REFUSALS = Set.of(
            ErrorCode.NOT_AUTHORIZED.name(),
            ErrorCode.UNSUPPORTED_VERSION.name(),
            ErrorCode.DESTINATION_UNKNOWN.name());

    /** Does nothing for other destinations. A queue that exists stays usable even if this user cannot bind it. */
    void ensure(DestinationName name) throws JMSException {
        Optional<VirtualQueue> virtual = ForeignName.virtualQueue(name);
        if (virtual.isEmpty()) {
            return;
        }
        boolean existed = catalog.exists(name);
        try {
            bind(virtual.get());
        } catch (JMSException e) {
            if (!existed || !isLasting(e)) {
                throw e;
            }
            NameProblems.warn(
                    name, "receives its virtual topic's messages only if it was bound earlier: " + e.getMessage());
        }
    }

    static boolean isLasting(JMSException refusal) {
        return LASTING_REFUSALS.contains(String.valueOf(refusal.getErrorCode()));
    }

    /** Opens and closes a consumer without credit, which leaves the durable subscription behind. */
    void bind(VirtualQueue virtual) throws JMSException {
        catalog.requireRouting(virtual.queue());
        for (DestinationName name : List.of(virtual.topic(), virtual.queue())) {
            core.<Integer>askInterruptibly((engine, completion) -> engine.openDestination(name, true, completion));
        }
        int sessionId = sessionIds.getAsInt();
        core.post(engine -> engine.openSession(sessionId));
        try {
            core.resolvingAgain(virtual.topic(), () -> {
                ConsumerSpec spec = new ConsumerSpec(
                        consumerIds.getAsInt(), sessionId, virtual.topic(), virtual.binding(), "", Mode.SHARED, 0, 1);
                return core.<Nothing>ask((engine, completion) -> engine.openConsumer(spec, completion));
            });
        } finally {
            core.<Nothing>ask((engine, completion) -> engine.closeSession(sessionId, completion));
        }
    }
}
