package io.corduroy.gateway;

import io.corduroy.client.engine.Failure;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.server.listener.OrderlyStop;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node's gateway connections, of all protocols. Hands a client's name over to its next login, and ends them all. Any thread. */
final class ConnectionRegistry implements OrderlyStop {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectionRegistry.class);
    private static final String VACATE = "gateway.vacate";
    static final Failure STOPPING = Failure.refused(ErrorCode.SHUTTING_DOWN, "the server is shutting down");
    private static final Failure DRAINED =
            Failure.refused(ErrorCode.SHUTTING_DOWN, "this node is drained; connect to another node");

    /** What a login asks for, once its user is authenticated. The fields are those of {@link LoginRequest}. */
    record Claim(String clientId, String instance, String user) {
        /** What two connections cannot share; empty for nothing. */
        String name() {
            return clientId.isEmpty() ? instance : clientId;
        }

        boolean isOfSameClient(Claim other) {
            return !instance.isEmpty() && instance.equals(other.instance) && user.equals(other.user);
        }
    }

    /** A connection, from its authentication until the broker has freed its client ID. */
    interface Member {
        /** Completes when it has ended, or is known to stay. */
        CompletableFuture<?> vacateFor(Claim claim);

        /** Completes when it has ended. */
        CompletableFuture<?> stop(Failure why);
    }

    private final GatewayNode context;
    private final Map<String, Set<Member>> byName = new HashMap<>();
    private boolean stopping;
    private boolean drained;

    ConnectionRegistry(GatewayNode context) {
        this.context = context;
        context.serve(VACATE, this::onVacate);
    }

    /** Completes when no earlier connection of this node is about to free the name. Empty if the node is stopping. */
    synchronized Optional<CompletionStage<?>> enter(Claim claim, Member member) {
        if (stopping) {
            return Optional.empty();
        }
        CompletionStage<?> free = vacate(claim);
        byName.computeIfAbsent(claim.name(), first -> new LinkedHashSet<>(2)).add(member);
        return Optional.of(free);
    }

    synchronized void leave(Claim claim, Member member) {
        byName.computeIfPresent(
                claim.name(), (name, members) -> members.remove(member) && members.isEmpty() ? null : members);
    }

    private synchronized CompletableFuture<?> vacate(Claim claim) {
        Set<Member> holders = claim.name().isEmpty() ? Set.of() : byName.getOrDefault(claim.name(), Set.of());
        return all(List.copyOf(holders), each -> each.vacateFor(claim));
    }

    /** The other nodes, whether or not they are online. */
    List<Integer> otherNodes() {
        return List.copyOf(context.otherNodes().keySet());
    }

    /** Like {@link #enter}, for the connections of the other nodes. Fails if one of those does not respond. */
    CompletionStage<?> vacateElsewhere(Claim claim) {
        Map<String, String> arguments =
                Map.of("client-id", claim.clientId(), "instance", claim.instance(), "user", claim.user());
        return all(otherNodes(), node -> context.ask(node, VACATE, arguments).toCompletableFuture());
    }

    private CompletionStage<List<Map<String, String>>> onVacate(Map<String, String> arguments) {
        return vacate(new Claim(
                        arguments.getOrDefault("client-id", ""),
                        arguments.getOrDefault("instance", ""),
                        arguments.getOrDefault("user", "")))
                .thenApply(done -> List.of());
    }

    @Override
    public synchronized CompletionStage<?> stop() {
        stopping = true;
        return dismissAll(STOPPING);
    }

    /** A client that returns has no other address, so logins go on. */
    @Override
    public synchronized void setDrained(boolean value) {
        if (value && !drained && !stopping) {
            CompletableFuture<?> unused = dismissAll(DRAINED)
                    .thenRun(() ->
                            LOG.info("this drained node has ended its OpenWire, AMQP, STOMP and Core connections"));
        }
        drained = value;
    }

    private CompletableFuture<?> dismissAll(Failure why) {
        List<Member> members = new ArrayList<>();
        byName.values().forEach(members::addAll);
        return all(members, each -> each.stop(why));
    }

    private static <T> CompletableFuture<?> all(List<T> each, Function<T, CompletableFuture<?>> call) {
        return CompletableFuture.allOf(each.stream().map(call).toArray(CompletableFuture<?>[]::new));
    }
}
