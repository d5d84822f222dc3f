package io.corduroy.gateway;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Nothing;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.link.ClientAcceptor;
import io.corduroy.server.link.GatewayClient;
import io.corduroy.server.link.QueryHandlers;
import io.corduroy.server.listener.EngineChannel;
import io.corduroy.server.listener.ListenerContext;
import io.corduroy.transport.Link;
import io.corduroy.transport.LinkHandler;
import io.corduroy.transport.budget.BufferBudget;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The node of this process. */
record RunningNode(ListenerContext context) implements GatewayNode {
    @Override
    public NodeConfig config() {
        return context.config();
    }

    @Override
    public long heapBytes() {
        return context.heap().bytes();
    }

    @Override
    public BufferBudget buffers() {
        return context.buffers();
    }

    @Override
    public long nowMs() {
        return context.clockMs().getAsLong();
    }

    @Override
    public ClientInstanceId newInstance() {
        UUID random = UUID.randomUUID();
        return new ClientInstanceId(random.getMostSignificantBits(), random.getLeastSignificantBits());
    }

    @Override
    public int number() {
        return context.userLinks().node();
    }

    @Override
    public Map<Integer, Boolean> otherNodes() {
        Map<Integer, Boolean> online = new TreeMap<>();
        context.topology().nodes().forEach(each -> online.put(each.node(), each.online()));
        online.remove(number());
        return online;
    }

    @Override
    public CompletionStage<List<Map<String, String>>> ask(int node, String name, Map<String, String> arguments) {
        return context.queries().ask(node, name, arguments);
    }

    @Override
    public void serve(String name, QueryHandlers.Handler handler) {
        context.acceptor().queryHandlers().register(name, handler);
    }

    @Override
    public <T> T shared(Class<T> type, Supplier<T> first) {
        return type.cast(context.shared().computeIfAbsent(type, absent -> first.get()));
    }

    @Override
    public Account account(Link<?> socket, String protocol, String user, String password) {
        GatewayClient client = context.userLinks().clientOf(socket, protocol, user, password);
        return new Account() {
            /** The server's side of the latest link to this node. */
            private @Nullable LinkHandler<Frame> local;

            @Override
            public CompletionStage<Optional<String>> authenticate() {
                return client.authentication()
                        .get()
                        .handle((result, failure) -> failure == null && result.isAccepted()
                                ? Optional.of(result.identity().user())
                                : Optional.empty());
            }

            @Override
            public void authorizeProducer(DestinationName destination, Completion<Nothing> completion) {
                ClientAcceptor.authorizeProducer(Objects.requireNonNull(local), destination, completion);
            }

            @Override
            public void chargeSend() {
                ClientAcceptor.chargeSend(Objects.requireNonNull(local));
            }

            @Override
            public long throttleMs() {
                return ClientAcceptor.throttleMs(Objects.requireNonNull(local));
            }

            @Override
            public EngineChannel dial(int node, EngineChannel engine) {
                return context.userLinks()
                        .dialerFor(socket, client, server -> local = server)
                        .dial(node, engine);
            }
        };
    }
}
