package io.corduroy.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.engine.Failure;
import io.corduroy.protocol.value.BranchId;
import io.corduroy.server.link.QueryHandlers;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Two nodes do not both get a branch while nodes restart, fail and join. */
class BranchClaimsTest {
    private static final OpenBranches.Key BRANCH =
            new OpenBranches.Key("", new BranchId(0x41544F4D, new byte[] {1}, new byte[] {2}));

    private final Map<Integer, BranchClaims> nodes = new TreeMap<>();
    private final Map<Integer, QueryHandlers.Handler> handlers = new HashMap<>();
    private final Set<Integer> down = new HashSet<>();

    @BeforeEach
    void startThree() {
        List.of(1, 2, 3).forEach(this::start);
    }

    @Test
    void theSecondNodeMeetsTheClaimAfterAnotherHasRestarted() {
        assertThat(claimAt(1)).isEmpty();

        start(2);
        start(3);

        assertThat(claimAt(3)).isEqualTo(OpenBranches.JOINED.text());
    }

    @Test
    void theClaimOutlivesTheNodeThatMadeIt() {
        claimAt(1);

        start(1);
        down.add(2);

        assertThat(claimAt(3)).isEqualTo(OpenBranches.JOINED.text());
    }

    @Test
    void aNodeThatJoinedLaterMeetsTheClaim() {
        claimAt(1);

        start(4);
        start(5);
        down.add(1);

        assertThat(claimAt(5)).isEqualTo(OpenBranches.JOINED.text());
    }

    @Test
    void aMinorityConfirmsNothing() {
        down.addAll(List.of(2, 3));

        assertThat(claimAt(1)).contains("too few nodes");
    }

    @Test
    void aClaimIsForgottenAfterAHundredThousandLaterOnes() {
        claimAt(1);
        for (int later = 1; later < 100_000; later++) {
            claimAt(1, branch(later));
        }
        assertThat(claimAt(2)).isEqualTo(OpenBranches.JOINED.text());

        claimAt(1, branch(100_000));

        assertThat(claimAt(2)).isEmpty();
    }

    private static OpenBranches.Key branch(int number) {
        byte[] global = ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
        return new OpenBranches.Key("", new BranchId(0x41544F4D, global, new byte[] {2}));
    }

    /** Empty if the branch may commit. */
    private String claimAt(int node) {
        return claimAt(node, BRANCH);
    }

    private String claimAt(int node, OpenBranches.Key branch) {
        List<String> outcomes = new ArrayList<>();
        Objects.requireNonNull(nodes.get(node))
                .claim(
                        branch,
                        problem -> outcomes.add(problem.map(Failure::text).orElse("")));
        assertThat(outcomes).hasSize(1);
        return outcomes.get(0);
    }

    /** A restart forgets the node's claims. */
    @SuppressWarnings("unchecked")
    private void start(int number) {
        GatewayNode node = (GatewayNode) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {GatewayNode.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "number" -> number;
                    case "serve" -> handlers.put(number, (QueryHandlers.Handler) arguments[1]);
                    case "otherNodes" -> othersOf(number);
                    case "ask" ->
                        down.contains((Integer) arguments[0])
                                ? CompletableFuture.failedFuture(new IOException("no response"))
                                : Objects.requireNonNull(handlers.get((Integer) arguments[0]))
                                        .response((Map<String, String>) arguments[2]);
                    default -> throw new UnsupportedOperationException(method.getName());
                });
        nodes.put(number, new BranchClaims(node, "openwire", new OpenBranches()));
    }

    private Map<Integer, Boolean> othersOf(int number) {
        Map<Integer, Boolean> online = new TreeMap<>();
        nodes.keySet().stream().filter(each -> each != number).forEach(each -> online.put(each, true));
        return online;
    }
}
