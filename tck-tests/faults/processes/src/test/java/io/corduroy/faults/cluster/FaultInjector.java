package io.corduroy.faults.cluster;

import static io.corduroy.faults.cluster.Round.SAFE;
import static io.corduroy.faults.cluster.Round.STRANDED;

import io.corduroy.faults.ClientProcess;
import io.corduroy.faults.diary.HistoryCheck;
import io.corduroy.faults.diary.Work;
import io.corduroy.harness.Await;
import io.corduroy.harness.Delay;
import io.corduroy.harness.Servers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A cluster, two processes of applications that work on it, and one fault after the other. A seed decides which node is hit, when, and for how long.
 *
 * <p>Hosts are the nodes by their numbers, then that of the applications that are never cut off, then that of those that are cut off together with a node.
 */
final class FaultInjector implements AutoCloseable {
    private static final int DISK_MIB = 512;
    private static final int GROWTHS_UNDER_FAULTS = 2;
    private static final long TIMEOUT_MS = 90_000;
    private static final long STANDSTILL_MS = 20_000;
    /** What was in flight may come a second time: it gets the chance to show itself. */
    private static final long QUIET_MS = 500;
    /** How long a resumed node stays isolated with the applications that it served. */
    private static final long ALONE_MS = 1_000;

    private final Path directory;
    private final Random random;
    private final int nodes;
    private final Net net;
    private final List<FragileDisk> disks = new ArrayList<>();
    private final List<BadWays> badWays = new ArrayList<>();
    private final Servers servers;
    private final ClientProcess safe;
    private final ClientProcess stranded;
    private int questions;
    private int rounds;
    private int partitions;
    private int growthsLeft = GROWTHS_UNDER_FAULTS;

    /** Makes the hosts and starts the applications. */
    FaultInjector(Path directory, Random random, int nodes, int partitions) throws IOException {
        this.directory = directory;
        this.random = random;
        this.nodes = nodes;
        this.partitions = partitions;
        net = new Net(nodes + 2);
        servers = net.cluster(directory, nodes)
                .set("log.segment-size=8MiB", "node.partitions=" + partitions)
                .processes(List.of("-Xmx256m"));
        safe = applications(SAFE, nodes + 1);
        stranded = applications(STRANDED, nodes + 2);
    }

    private ClientProcess applications(String side, int host) throws IOException {
        return new ClientProcess(
                net.enter(host),
                List.of(),
                Applications.class,
                side,
                directory.resolve(side + "applications.log").toString(),
                String.join(",", servers.urls()));
    }

    /**
     * Starts the nodes and waits until one leads.
     *
     * @param withDisks whether they get disks that can be filled up and can fail
     */
    void begin(boolean withDisks) throws IOException {
        if (withDisks) {
            for (int node = 1; node <= nodes; node++) {
                disks.add(new FragileDisk(servers.layout().data(node), DISK_MIB));
            }
        }
        servers.start();
        await("each node sees all others", servers::areTogether);
        await("a node leads", () -> !leaders().isEmpty());
        ask(safe, "subscribe");
        ask(stranded, "subscribe");
        partitions++;
        ask(safe, "use " + partitions);
        ask(stranded, "use " + partitions);
    }

    private String ask(ClientProcess applications, String command) throws IOException {
        String number = ++questions + " ";
        applications.tell(number + command);
        return applications.await(number, TIMEOUT_MS).substring(number.length());
    }

    private List<Integer> leaders() throws IOException {
        String response = ask(safe, "leaders").replaceAll("[\\[\\] ]", "");
        return response.isEmpty()
                ? List.of()
                : Stream.of(response.split(",", -1)).map(Integer::valueOf).toList();
    }

    /** Lets a fault happen to a node while applications work, mends it, and waits until everything that was sent has been received. */
    Round suffer(Fault fault) throws IOException {
        rounds++;
        Path diaries = Files.createDirectory(directory.resolve("round-" + rounds + "-" + fault));
        ask(safe, "write " + diaries);
        ask(stranded, "write " + diaries); // before anything is sent that it could receive
        ask(safe, "send");
        ask(stranded, "send");
        Delay.forMs(1_000 + random.nextInt(1_000));
        List<Integer> leaders = leaders();
        boolean any = leaders.isEmpty() || random.nextInt(4) == 0;
        int victim = any ? 1 + random.nextInt(nodes) : leaders.get(random.nextInt(leaders.size()));

        boolean grows = growthsLeft > 0 && random.nextBoolean();
        if (grows) {
            growthsLeft--;
            ask(safe, "grow " + ++partitions);
            Delay.forMs(random.nextInt(300)); // the fault hits any step of it
        }
        long fromNs = System.nanoTime();
        strike(fault, victim);
        Delay.forMs(fault.leastMs + random.nextInt(fault.mostMs - fault.leastMs));
        long toNs = System.nanoTime();
        long reunitedNs = mend(fault, victim);
        await("each node sees all others again", servers::areTogether);
        Delay.forMs(QUIET_MS);
        long wholeNs = System.nanoTime();

        ask(safe, "rest");
        ask(stranded, "rest");
        drain(diaries);
        List<Work> works = Work.readAll(diaries);
        if (grows) {
            ask(safe, "use " + partitions);
        }
        return new Round(fault, victim, leaders.contains(victim), fromNs, toNs, reunitedNs, wholeNs, works);
    }

    private void strike(Fault fault, int victim) throws IOException {
        switch (fault) {
            case KILLED, RESTARTED -> servers.kill(victim);
            case ALL_KILLED -> {
                for (int node = 1; node <= nodes; node++) {
                    servers.kill(node);
                }
            }
            case STOPPED -> {
                strand(victim);
                servers.node(victim).signal("STOP");
            }
            case SPLIT -> {
                strand(victim);
                isolate(victim);
                net.separate(victim, nodes + 1);
            }
            case ISOLATED -> isolate(victim);
            case MUTE -> {
                for (int other : others(victim)) {
                    net.cut(victim, other);
                }
            }
            case DEAF -> {
                for (int other : others(victim)) {
                    net.cut(other, victim);
                }
            }
            case SLOW -> disturb(victim, BadWays.Kind.LATE);
            case LOSSY -> disturb(victim, BadWays.Kind.LOSSY);
            case DISK_FULL -> disks.get(victim - 1).fill();
            case DISK_FAILED -> {
                servers.node(victim).expectExit();
                disks.get(victim - 1).fail();
            }
        }
    }

    /** Ends a fault, and returns the time at which connectivity was restored. */
    private long mend(Fault fault, int victim) throws IOException {
        switch (fault) {
            case KILLED, RESTARTED -> servers.start(victim);
            case ALL_KILLED -> servers.start();
            case STOPPED -> {
                servers.node(victim).signal("CONT");
                Delay.forMs(ALONE_MS);
            }
            case SPLIT, ISOLATED, MUTE, DEAF -> {}
            case SLOW, LOSSY -> {
                badWays.forEach(BadWays::close);
                badWays.clear();
            }
            case DISK_FULL -> disks.get(victim - 1).free();
            case DISK_FAILED -> {
                servers.kill(victim);
                disks.get(victim - 1).repair();
                servers.start(victim);
            }
        }
        long reunitedNs = System.nanoTime();
        net.openAll();
        return reunitedNs;
    }

    private List<Integer> others(int node) {
        return IntStream.rangeClosed(1, nodes)
                .filter(other -> other != node)
                .boxed()
                .toList();
    }

    private void isolate(int node) throws IOException {
        for (int other : others(node)) {
            net.separate(node, other);
        }
    }

    /** Isolates half of the applications with a node. */
    private void strand(int node) throws IOException {
        for (int other : others(node)) {
            net.separate(nodes + 2, other);
        }
    }

    /** Everything from and to a node. */
    private void disturb(int node, BadWays.Kind kind) throws IOException {
        List<Integer> all = new ArrayList<>(others(node));
        all.addAll(List.of(nodes + 1, nodes + 2));
        badWays.add(net.disturb(node, all, kind, new Random(random.nextLong())));
        for (int other : all) {
            badWays.add(net.disturb(other, List.of(node), kind, new Random(random.nextLong())));
        }
    }

    /** Until everything has been consumed, or nothing is any more: then it is for the judgment to say what is missing. */
    private void drain(Path diaries) throws IOException {
        long least = Long.MAX_VALUE;
        long movedNs = System.nanoTime();
        long outstanding = Long.MAX_VALUE;
        while (outstanding > 0 && System.nanoTime() - movedNs < TimeUnit.MILLISECONDS.toNanos(STANDSTILL_MS)) {
            Delay.forMs(100);
            outstanding = new HistoryCheck(Work.readAll(diaries), 0).outstanding();
            if (outstanding < least) {
                least = outstanding;
                movedNs = System.nanoTime();
            }
        }
        Delay.forMs(QUIET_MS);
    }

    /** The violations of streams and rewinds so far. */
    List<String> audit() throws IOException {
        return Stream.of(ask(safe, "audit"), ask(stranded, "audit"))
                .filter(found -> !found.equals("[]"))
                .toList();
    }

    /** The number of in-doubt XA branches after the applications have stopped. */
    String inDoubt() throws IOException {
        return ask(safe, "doubt");
    }

    private static void await(String what, Await.Condition<IOException> condition) throws IOException {
        if (!Await.atMost(TIMEOUT_MS, condition)) {
            throw new IOException("not within " + TIMEOUT_MS / 1_000 + " s: " + what);
        }
    }

    @Override
    public void close() {
        safe.close();
        stranded.close();
        servers.close();
        badWays.forEach(BadWays::close);
        disks.forEach(FragileDisk::close);
        net.close();
    }
}
