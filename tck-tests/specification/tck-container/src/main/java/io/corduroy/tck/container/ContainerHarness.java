package io.corduroy.tck.container;

import io.corduroy.server.login.PasswordHash;
import io.corduroy.server.login.Users;
import io.corduroy.tck.container.TestClass.Part;
import io.corduroy.tck.container.TestClass.Vehicle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Predicate;

/**
 * Runs test classes on one server and several brokers, so that the tests' waits overlap.
 *
 * @param home a GlassFish installation
 * @param rar the resource adapter
 * @param work an empty folder for the domain, applications and logs
 * @param shards brokers for the classes of {@code core} and {@code core20}, at least 2; {@code ee} and {@code ee20} have one more each
 * @param timeoutMs how long tests wait for a message
 */
record ContainerHarness(Path home, Path rar, Path work, int shards, int timeoutMs) {

    /** Few, because a slow first login could outlast the handshake on a busy machine. */
    private static final int HASH_ITERATIONS = 1_000;

    ContainerHarness {
        if (shards < 2) {
            throw new IllegalArgumentException("tck.shards is " + shards + ", expected at least 2");
        }
    }

    void run(List<TestClass> classes, Results results) throws Exception {
        Path users = work.resolve("users");
        Users.none()
                .with(ClassRun.USER, PasswordHash.of(ClassRun.USER, HASH_ITERATIONS, new SecureRandom()))
                .with("guest", PasswordHash.of("guest", HASH_ITERATIONS, new SecureRandom()))
                .write(users);
        List<Shard> brokers = new ArrayList<>();
        try (GlassFish server = new GlassFish(home, work);
                ServerVehicles vehicles = new ServerVehicles(server, work)) {
            for (int number = 0; number < shards + 2; number++) {
                brokers.add(new Shard(number, users));
            }
            server.run("create-resource-adapter-config --property "
                    + brokers.get(0).urlProperty() + " " + Shard.ADAPTER);
            server.run("deploy --name " + Shard.ADAPTER + " " + rar);
            Resources resources = new Resources(server);
            resources.createDefaults(brokers.get(0));
            List<Path> libraries = Libraries.unpack(rar, work.resolve("adapter"));
            runSideBySide(classes, brokers, new ClassRun(server, vehicles, resources, libraries, results, timeoutMs));
        } finally {
            brokers.forEach(Shard::close);
        }
    }

    /** Application clients have brokers of their own: the server's pool holds the client identifier that both use. */
    private void runSideBySide(List<TestClass> classes, List<Shard> brokers, ClassRun run) throws Exception {
        Queue<TestClass> ee20 = select(classes, each -> each.part() == Part.EE20);
        Queue<TestClass> ee = select(classes, each -> each.part() == Part.EE);
        Queue<TestClass> inClient =
                select(classes, each -> each.part() == Part.CORE && each.vehicle() == Vehicle.APPCLIENT);
        Queue<TestClass> inServer =
                select(classes, each -> each.part() == Part.CORE && each.vehicle() != Vehicle.APPCLIENT);
        List<Callable<Shard>> workers = new ArrayList<>();
        for (int number = 0; number < brokers.size(); number++) {
            Shard shard = brokers.get(number);
            Queue<TestClass> waiting = number == 0 ? ee20 : number == 1 ? ee : number % 3 == 2 ? inClient : inServer;
            workers.add(() -> {
                for (TestClass next = waiting.poll(); next != null; next = waiting.poll()) {
                    run.run(
                            next,
                            shard,
                            Files.createDirectory(work.resolve(next.type().getName())));
                }
                return shard;
            });
        }
        ExecutorService threads = Executors.newFixedThreadPool(workers.size());
        try {
            for (Future<Shard> worker : threads.invokeAll(workers)) {
                worker.get();
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private static Queue<TestClass> select(List<TestClass> classes, Predicate<TestClass> wanted) {
        return new ConcurrentLinkedQueue<>(classes.stream().filter(wanted).toList());
    }
}
