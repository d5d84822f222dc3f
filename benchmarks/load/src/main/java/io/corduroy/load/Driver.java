package io.corduroy.load;

import jakarta.jms.ConnectionFactory;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.Callable;

/**
 * The client process of every scenario. Each line of its input has the options of a {@link Workload}, separated by tabs. It runs the
 * workload and prints the result. Meanwhile it prints the requests of {@link BenchCallbacks}, and reads an empty line after each.
 */
public final class Driver {

    /** Begins the line of a request, whose name and argument follow. */
    public static final String ASK = "ask ";

    /** Begins the line of a result. */
    public static final String RESULT = "result ";

    private final Provider provider;
    private final Callable<Provider> separate;
    private final BenchCallbacks bench;
    private final StandingTurns standing = new StandingTurns();
    private final Map<Neighbour, Neighbour.Activity> neighbours = new EnumMap<>(Neighbour.class);

    /** @param separate creates a provider that shares no socket with the first */
    Driver(Provider provider, Callable<Provider> separate, BenchCallbacks bench) {
        this.provider = provider;
        this.separate = separate;
        this.bench = bench;
    }

    /** Takes the class of a connection factory or {@link Provider} whose constructor takes a URL, and the URL. */
    public static void main(String[] args) throws Exception {
        // A provider's threads would keep the process alive after an exception on this one.
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
            thread.getThreadGroup().uncaughtException(thread, failure);
            System.exit(1);
        });
        PrintStream out = System.out;
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        String url = args[1];
        // Equal factories of Corduroy share sockets.
        String apart = url.startsWith("corduroy") ? url + (url.contains("?") ? "&" : "?") + "multiplex=false" : url;
        Driver driver = new Driver(provider(args[0], url), () -> provider(args[0], apart), (request, argument) -> {
            out.println(ASK + request + " " + argument);
            if (in.readLine() == null) {
                throw new IOException("the benchmark did not respond to " + request);
            }
        });
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            out.println(RESULT + driver.run(Workload.of(line.split("\t", -1))).asLine());
        }
        System.exit(0); // a provider may have left threads running
    }

    private static Provider provider(String name, String url) throws ReflectiveOperationException {
        Object made = Class.forName(name).getConstructor(String.class).newInstance(url);
        return made instanceof Provider provider ? provider : new JmsProvider((ConnectionFactory) made);
    }

    Result run(Workload workload) throws Exception {
        return switch (workload.shape()) {
            case STEADY -> new SteadyLoad(provider, workload, bench).run();
            case BACKLOG -> new Backlog(provider, workload, bench).run();
            case CLIENT_COST -> new ClientCost(jms().factory(), workload, bench).run();
            case PATTERN -> new PatternLoad(jms(), workload.pattern(), workload, bench).run();
            case FLOW -> {
                Provider receiving = workload.sharing() == Workload.Sharing.NOTHING ? separate.call() : provider;
                yield new FlowLoad(jms(), (JmsProvider) receiving, workload, bench).run();
            }
            case GRID -> new GridLoad(jms().factory(), workload, bench).run();
            case NEIGHBOUR -> workload.neighbour().run(activityOf(workload.neighbour()), bench);
            case SUBSCRIPTIONS, LIKE_SUBSCRIPTIONS, SELECTORS, GROUPS -> standing.turn(jms(), workload, bench);
            case KAFKA_PRODUCE, KAFKA_CONSUME -> provider.runTool(workload, bench);
        };
    }

    private Neighbour.Activity activityOf(Neighbour neighbour) throws Exception {
        Neighbour.Activity activity = neighbours.get(neighbour);
        if (activity == null) {
            activity = neighbour.open(jms());
            neighbours.put(neighbour, activity);
        }
        return activity;
    }

    private JmsProvider jms() {
        if (provider instanceof JmsProvider jms) {
            return jms;
        }
        throw new IllegalArgumentException("this workload needs a Jakarta Messaging provider");
    }
}
