package io.corduroy.gateway;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Nothing;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.link.QueryHandlers;
import io.corduroy.server.listener.EngineHost;
import io.corduroy.server.listener.ListenerContext;
import io.corduroy.transport.Link;
import io.corduroy.transport.budget.BufferBudget;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** What a gateway needs from its node, including time and randomness. The simulator has a twin. Any thread. */
public interface GatewayNode extends ListenerContext.Queries {
    /** One socket's credentials, and the links that act with them. Call it on the socket's loop; it completes on any thread. */
    interface Account extends EngineHost.Dialer {
        /** Yields the user, who is the empty string for anonymous access. The credentials are checked once. */
        CompletionStage<Optional<String>> authenticate();

        /** Checks the send right. Call it after the login. */
        void authorizeProducer(DestinationName destination, Completion<Nothing> completion);

        /** Counts a message against the user's rate limit. */
        default void chargeSend() {}

        /** How long the rate limit delays this socket's next message. */
        default long throttleMs() {
            return 0;
        }
    }

    NodeConfig config();

    long heapBytes();

    default GatewayTuning tuning() {
        return GatewayTuning.DEFAULTS;
    }

    BufferBudget buffers();

    /** The wall clock. */
    long nowMs();

    ClientInstanceId newInstance();

    default int newSenderKey() {
        return Gateway.randomSenderKey();
    }

    int number();

    /** Whether each of the cluster's other nodes is online. */
    Map<Integer, Boolean> otherNodes();

    /** Registers what responds when another node {@linkplain #ask asks}. */
    void serve(String name, QueryHandlers.Handler handler);

    /** The object of a type that the listeners of all protocols have in common. */
    <T> T shared(Class<T> type, Supplier<T> first);

    Account account(Link<?> socket, String protocol, String user, String password);
}
