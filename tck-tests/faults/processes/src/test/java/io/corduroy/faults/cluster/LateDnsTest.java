package io.corduroy.faults.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import io.corduroy.faults.ClientProcess;
import io.corduroy.harness.Await;
import io.corduroy.harness.Delay;
import io.corduroy.harness.Sizes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Nodes restart on new addresses, as pods do, and their DNS records follow up to 30 s later. The cluster must become whole, survive
 * a crash afterwards, and lose no JMS message or Kafka record. {@code -Ddns.rounds} sets how often.
 */
@Tag("full")
@Timeout(value = 2, unit = TimeUnit.HOURS)
class LateDnsTest {
    private static final int ROUNDS = Integer.getInteger("dns.rounds", Sizes.of(1, 10));
    private static final int LATEST_MS = 30_000;

    private final Random random = new Random(Long.getLong("seed", 1));
    /** The last byte of each node's address. */
    private final List<Integer> addresses = new ArrayList<>(Pods.NODES);

    private int commands;

    @Test
    void survivesRollingUpdates() throws Exception {
        run("rolling update", List.of(List.of(3), List.of(2), List.of(1)));
    }

    @Test
    void survivesRestartsOfAllNodes() throws Exception {
        run("full restart", List.of(Pods.NODES));
    }

    /** @param steps the nodes that restart together */
    private void run(String what, List<List<Integer>> steps) throws Exception {
        try (Net net = net();
                Pods pods = new Pods(net);
                ClientProcess client = pods.startApplications()) {
            pods.servers.start();
            awaitWhole(pods, client);
            ask(client, "begin");
            ask(client, "progress");
            for (int round = 1; round <= ROUNDS; round++) {
                for (List<Integer> nodes : steps) {
                    long correctNs = restartElsewhere(pods, nodes, round == 1);
                    awaitWhole(pods, client);
                    System.out.printf(
                            "%s %d, nodes %s, addresses %s: whole %d ms after correct DNS; deliveries after another %s%n",
                            what,
                            round,
                            nodes,
                            addresses,
                            (System.nanoTime() - correctNs) / 1_000_000,
                            ask(client, "progress"));
                }
                crash(pods, client, round);
            }
            System.out.println(ask(client, "verify"));
        }
    }

    /**
     * Returns when the last record became correct.
     *
     * @param startsFirst whether the nodes start with the old records however slow the machine is
     */
    private long restartElsewhere(Pods pods, List<Integer> nodes, boolean startsFirst) throws Exception {
        for (int node : nodes) {
            pods.servers.stop(node);
        }
        drawAddresses(nodes);
        Map<Integer, Integer> lateMs = new TreeMap<>();
        for (int node : nodes) {
            pods.net.move(node, addresses.get(node - 1));
            lateMs.put(node, random.nextInt(4) == 0 ? LATEST_MS : random.nextInt(LATEST_MS));
        }
        long movedNs = System.nanoTime();
        Together starts = new Together(nodes, pods.servers::start);
        if (startsFirst) {
            starts.await();
        }
        for (int node : nodes.stream().sorted(Comparator.comparing(lateMs::get)).toList()) {
            Delay.forNs(movedNs + TimeUnit.MILLISECONDS.toNanos(lateMs.getOrDefault(node, 0)) - System.nanoTime());
            pods.publish(node);
        }
        long correctNs = System.nanoTime();
        starts.await();
        return correctNs;
    }

    private void drawAddresses(List<Integer> moving) {
        List<Integer> before = List.copyOf(addresses);
        List<Integer> free = new ArrayList<>(Pods.ADDRESSES);
        Pods.NODES.stream().filter(node -> !moving.contains(node)).forEach(node -> free.remove(before.get(node - 1)));
        do {
            Collections.shuffle(free, random);
            moving.forEach(node -> addresses.set(node - 1, free.get(moving.indexOf(node))));
        } while (moving.stream().anyMatch(node -> addresses.get(node - 1).equals(before.get(node - 1))));
    }

    /** Strikes the controller or another leader. In every second round its machine falls silent, so that no socket is closed. */
    private void crash(Pods pods, ClientProcess client, int round) throws IOException {
        int victim = random.nextBoolean()
                ? WatchedCluster.controller(pods.servers)
                : Integer.parseInt(ask(client, "leader " + pods.net.address(1) + ":9750"));
        boolean silent = round % 2 == 0;
        if (silent) {
            pods.net.unplug(victim);
        }
        pods.servers.kill(victim);
        System.out.printf(
                "%s of node %d: failover after %s, load %.1f%n",
                silent ? "silent loss" : "kill", victim, ask(client, "progress"), WatchedCluster.loadAverage());
        pods.net.openAll();
        pods.servers.start(victim);
        awaitWhole(pods, client);
    }

    private void awaitWhole(Pods pods, ClientProcess client) throws IOException {
        ask(
                client,
                Pods.NODES.stream()
                        .map(node -> pods.net.address(node) + ":9750")
                        .collect(Collectors.joining(" ", "whole ", "")));
        Await.until("every membership view has all nodes", pods.servers::areTogether);
    }

    private String ask(ClientProcess client, String command) throws IOException {
        String number = "#" + ++commands + " ";
        client.tell(number + command);
        String response = client.await(number, 1_200_000);
        assertThat(response).as(command).startsWith(number + "ok ");
        return response.substring((number + "ok ").length());
    }

    private static Net net() {
        try {
            Tool.run("dnsmasq", "--version");
            return new Net(Pods.APPLICATION_HOST);
        } catch (IOException e) {
            return abort("SKIPPED: it needs root and the commands ip and dnsmasq: " + e.getMessage());
        }
    }
}
