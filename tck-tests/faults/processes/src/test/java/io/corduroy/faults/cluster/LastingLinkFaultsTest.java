package io.corduroy.faults.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import io.corduroy.faults.ClientProcess;
import io.corduroy.harness.Servers;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A link of the node that leads partition 0 and one other goes bad and stays so. Meanwhile every partition confirms sends;
 * where no node can know of the fault, the client reports it. {@code -Dlink.faults} selects some.
 */
@Tag("full")
class LastingLinkFaultsTest {
    private static final int CLIENT_HOST = 4;

    enum LinkFault {
        MUTE,
        DEAF,
        MUTE_TO_ONE,
        DEAF_TO_ONE,
        VERY_SLOW,
        HIDDEN_FROM_CLIENTS
    }

    private int commands;

    @Test
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void sendsAreConfirmedOrTheClientIsTold() throws IOException {
        try (Net net = net();
                Servers servers = servers(net);
                ClientProcess client = client(net, servers)) {
            servers.start();
            for (LinkFault fault : faults()) {
                ask(client, "begin");
                int victim = WatchedCluster.controller(servers);

                strike(net, fault, victim);
                boolean hidden = fault == LinkFault.HIDDEN_FROM_CLIENTS;
                String seen = ask(client, hidden ? "error" : "progress");
                System.out.printf("%s on node %d: %s, load %.1f%n", fault, victim, seen, WatchedCluster.loadAverage());
                if (hidden) {
                    assertThat(seen).contains(net.address(victim));
                }

                net.openAll();
                if (fault == LinkFault.VERY_SLOW) {
                    net.unthrottle(victim);
                }
                System.out.println(ask(client, "verify"));
            }
        }
    }

    private static List<LinkFault> faults() {
        String wanted = System.getProperty("link.faults", "");
        return wanted.isEmpty()
                ? List.of(LinkFault.values())
                : Stream.of(wanted.split(",", -1)).map(LinkFault::valueOf).toList();
    }

    private static void strike(Net net, LinkFault fault, int victim) throws IOException {
        int second = victim % 3 + 1;
        int third = second % 3 + 1;
        switch (fault) {
            case MUTE -> {
                net.cut(victim, second);
                net.cut(victim, third);
            }
            case DEAF -> {
                net.cut(second, victim);
                net.cut(third, victim);
            }
            case MUTE_TO_ONE -> net.cut(victim, second);
            case DEAF_TO_ONE -> net.cut(second, victim);
            case VERY_SLOW -> net.throttle(victim, 32);
            case HIDDEN_FROM_CLIENTS -> net.separate(victim, CLIENT_HOST);
        }
    }

    private String ask(ClientProcess client, String command) throws IOException {
        String number = "#" + ++commands + " ";
        client.tell(number + command);
        String response = client.await(number, 600_000);
        assertThat(response).as(command).startsWith(number + "ok ");
        return response.substring((number + "ok ").length());
    }

    private static Net net() {
        try {
            return new Net(CLIENT_HOST);
        } catch (IOException e) {
            return abort("SKIPPED: hosts of their own need root and the command ip: " + e.getMessage());
        }
    }

    private static Servers servers(Net net) throws IOException {
        return net.cluster(WatchedCluster.newDirectory(), WatchedCluster.NODES.size())
                .set("node.partitions=3", "log.segment-size=8MiB")
                .processes();
    }

    private static ClientProcess client(Net net, Servers servers) throws IOException {
        String[] urls = Stream.concat(Stream.of(servers.url() + "?reconnectTimeoutMs=20000"), servers.urls().stream())
                .toArray(String[]::new);
        return new ClientProcess(net.enter(CLIENT_HOST), WatchedCluster.JVM_OPTIONS, RemoteSends.class, urls);
    }
}
