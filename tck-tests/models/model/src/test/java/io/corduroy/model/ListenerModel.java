package io.corduroy.model;

import io.corduroy.harness.Sizes;
import io.corduroy.transport.LocalPorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Compares another product's client on Corduroy with the model. The deployments share {@code model.histories}. */
abstract class ListenerModel {
    private static final int HISTORIES = Integer.getInteger("model.histories", Sizes.of(60, 500));
    private static final int PER_SERVER = 2000;
    private static final int PER_FAULT = 50;
    private static final int WITH_OPTIONS = Integer.getInteger("model.histories", Sizes.of(50, 400));
    private static final int NODES = 3;

    private final List<String> addresses = new ArrayList<>();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    /** The setting with the listener's address. */
    abstract String setting();

    abstract ForeignClient client(Corduroy servers, List<String> addresses);

    abstract List<History> histories(long offset, int count);

    @Test
    @Tag("full")
    void onePartition() throws Exception {
        steady(findings("onePartition", " -Pfull"), share(0), 1);
    }

    @Test
    void fourPartitions() throws Exception {
        steady(findings("fourPartitions", ""), share(1_000_000), 4);
    }

    /** The clients' own node stays up, and has to hide that another is killed or stopped, unless messages may be missed. */
    @Test
    @Tag("full")
    void leaderChanges() throws Exception {
        Findings findings = findings("leaderChanges", " -Pfull");
        List<History> all = histories(2_000_000, HISTORIES / 5);
        int round = 0;
        for (List<History> histories : CorduroyModelTest.split(all, PER_SERVER)) {
            try (Corduroy servers = start(NODES, 4)) {
                for (List<History> wave : CorduroyModelTest.split(histories, PER_FAULT)) {
                    servers.startMissing();
                    round++;
                    Provider client = client(servers, List.of(addresses.get((round + 1) % NODES)));
                    new Runner(client, findings).run(wave, servers.fault(round, round % 4 != 2), true);
                }
            }
        }
        findings.assertNone();
    }

    /** Any of the client's options, on one node. It restarts in good order for every other wave of histories. */
    @Test
    void anyOptions() throws Exception {
        Findings findings = findings("anyOptions", "");
        List<History> all = Findings.forLedger(3_000_000, WITH_OPTIONS * 4 / 5);
        try (Corduroy server = start(1, 4)) {
            runWithRestarts(all, client(server, addresses), server.fault(0, false), findings);
        }
        findings.assertNone();
    }

    /** Histories with odd seeds meet a restart, and reconnect. */
    static void runWithRestarts(List<History> all, ForeignClient client, Runner.Fault restart, Consumer<Run> results)
            throws Exception {
        Map<Boolean, List<History>> byRestart =
                all.stream().collect(Collectors.partitioningBy(history -> history.seed() % 2 != 0));
        new Runner(history -> new LedgerDriver(history, client, false), results)
                .run(byRestart.getOrDefault(false, List.of()), Findings.CONCURRENCY);
        for (List<History> wave : CorduroyModelTest.split(byRestart.getOrDefault(true, List.of()), PER_FAULT)) {
            new Runner(history -> new LedgerDriver(history, client, true), results).run(wave, restart, false);
        }
    }

    /** The same on three nodes, which all have clients. One is drained, and in every other wave also stopped. */
    @Test
    @Tag("full")
    void drains() throws Exception {
        Findings findings = findings("drains", " -Pfull");
        List<History> all = Findings.forLedger(4_000_000, WITH_OPTIONS / 5);
        int round = 0;
        try (Corduroy servers = start(NODES, 4)) {
            ForeignClient client = client(servers, addresses);
            for (List<History> wave : CorduroyModelTest.split(all, PER_FAULT)) {
                servers.startMissing();
                int node = 1 + round % NODES;
                new Runner(history -> new LedgerDriver(history, client, true), findings)
                        .run(wave, servers.drain(node, round++ % 2 == 0), false);
                servers.undrain(node);
            }
        }
        findings.assertNone();
    }

    /** Any options on three nodes, which all have clients. One is killed in every wave. */
    final void killNodes(Findings findings) throws Exception {
        List<History> all = Findings.forLedger(5_000_000, WITH_OPTIONS / 2);
        int round = 0;
        try (Corduroy servers = start(NODES, 4)) {
            ForeignClient client = client(servers, addresses);
            for (List<History> wave : CorduroyModelTest.split(all, PER_FAULT)) {
                servers.startMissing();
                new Runner(history -> new LedgerDriver(history, client, true), findings)
                        .run(wave, servers.fault(round++, true), true);
            }
        }
        findings.assertNone();
    }

    final Findings findings(String method, String options) {
        return new Findings(getClass().getSimpleName() + "#" + method, options);
    }

    private List<History> share(long offset) {
        return histories(offset, HISTORIES * 2 / 5);
    }

    final void steady(Findings findings, List<History> all, int partitions) throws Exception {
        for (List<History> histories : CorduroyModelTest.split(all, PER_SERVER)) {
            try (Corduroy server = start(1, partitions)) {
                Provider client = client(server, addresses);
                new Runner(client, findings).run(histories, Findings.CONCURRENCY);
                findings.shrinkIfAsked();
            }
        }
        findings.assertNone();
    }

    private Corduroy start(int nodes, int partitions) throws Exception {
        addresses.clear();
        while (addresses.size() < nodes) {
            addresses.add("127.0.0.1:" + LocalPorts.reserve());
        }
        List<List<String>> settings = addresses.stream()
                .map(address -> List.of(setting() + "=" + address))
                .toList();
        return new Corduroy(Files.createTempDirectory(directory, "servers"), settings, partitions, false);
    }
}
