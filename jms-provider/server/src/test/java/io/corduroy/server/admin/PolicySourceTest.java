package io.corduroy.server.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.engine.Completion;
import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.server.access.NodeAccess;
import io.corduroy.transport.loop.Loop;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

/** A node with authentication that reaches no partition leader. */
class PolicySourceTest {
    @Test
    void aClusterThatHasNotFormedNeedsNoLeader() {
        assertThat(outcomesAt(0)).containsExactly("enforced=false");
    }

    @Test
    void aFormedClusterRefusesAndNamesTheRemedy() {
        assertThat(outcomesAt(8)).singleElement().asString().contains("no partition leader", "login.superusers");
    }

    @SuppressWarnings("NullAway") // no request reaches the acceptor
    private static List<String> outcomesAt(int level) {
        Loop rejecting = (Loop) Proxy.newProxyInstance(
                Loop.class.getClassLoader(), new Class<?>[] {Loop.class}, (proxy, method, arguments) -> {
                    throw new RejectedExecutionException();
                });
        InternalClients clients = new InternalClients(1, rejecting, null, () -> 1, Optional.empty(), () -> level);
        MetadataImage leaderless = new MetadataImage(1, List.of(new MetadataImage.PartitionInfo(1, -1, "", 1, 1)));
        List<String> outcomes = new ArrayList<>();
        new PolicySource(new NodeAccess(), List.of(), () -> leaderless, clients, true)
                .current(Completion.of(
                        policy -> outcomes.add("enforced=" + policy.enforced()),
                        failure -> outcomes.add(failure.text())));
        return outcomes;
    }
}
