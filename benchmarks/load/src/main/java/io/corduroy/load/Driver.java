package io.corduroy.load;

import jakarta.jms.ConnectionFactory;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The client process: runs a workload against one provider as often as its {@link BenchCallbacks} requests. They communicate
 * over standard input and output, and each run ends with a result line.
 *
 * <p>Arguments: the class of a connection factory or {@link Provider} whose constructor takes a URL; the URL; options
 * of {@link Workload} as {@code key=value}.
 */
public final class Driver {

    /** The response that starts a run; options follow. */
    public static final String RUN = "run";

    /** The option that selects a {@link CallPattern} instead of the workload's shape. */
    public static final String PATTERN = "pattern";

    /** The option for the length of the warm-up at a fixed rate. The benchmark applies it, and a driver ignores it. */
    public static final String SETTLE = "settle-ms";

    private static final StandingTurns STANDING = new StandingTurns();

    private Driver() {}

    /** Runs workloads until the conductor requests no more. */
    public static void main(String[] args) throws Exception {
        exitOnFailure();
        Provider provider = provider(args[0], args[1]);
        Map<String, String> options = options(List.of(args).subList(2, args.length));
        BenchCallbacks conductor = BenchCallbacks.over(
                System.out, new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)));
        for (String next = conductor.ask(BenchCallbacks.Request.NEXT);
                next.startsWith(RUN);
                next = conductor.ask(BenchCallbacks.Request.NEXT)) {
            Map<String, String> all = new LinkedHashMap<>(options);
            all.putAll(options(List.of(next.substring(RUN.length()).strip().split(" +"))));
            String pattern = all.remove(PATTERN);
            Load load = pattern == null
                    ? load(provider, Workload.of(all), conductor)
                    : new PatternLoad(
                            (JmsProvider) provider, CallPattern.valueOf(pattern), Workload.of(all), conductor);
            System.out.println(load.run().asLine());
        }
        System.exit(0); // a provider may have left threads running
    }

    /** A provider's threads would keep the process alive after an exception on this one. */
    static void exitOnFailure() {
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
            thread.getThreadGroup().uncaughtException(thread, failure);
            System.exit(1);
        });
    }

    /** The workload that these options, each {@code key=value}, give a driver. */
    public static Workload workloadOf(List<String> words) {
        Map<String, String> all = options(words);
        all.remove(PATTERN);
        return Workload.of(all);
    }

    private static Map<String, String> options(List<String> words) {
        Map<String, String> options = new LinkedHashMap<>();
        for (String option : words) {
            int equals = option.indexOf('=');
            if (equals > 0) {
                options.put(option.substring(0, equals), option.substring(equals + 1));
            }
        }
        options.remove(SETTLE);
        return options;
    }

    static Provider provider(String name, String url) throws ReflectiveOperationException {
        Object made = Class.forName(name).getConstructor(String.class).newInstance(url);
        return made instanceof Provider provider ? provider : new JmsProvider((ConnectionFactory) made);
    }

    static Load load(Provider provider, Workload workload, BenchCallbacks conductor) {
        return switch (workload.shape()) {
            case STEADY -> new SteadyLoad(provider, workload, conductor);
            case BACKLOG -> new Backlog(provider, workload, conductor);
            case FIRST -> new FirstMessage(provider, workload, conductor);
            case REQUESTS -> new Requests(factory(provider), workload, conductor);
            case REPLAY -> new Replay(provider, workload, conductor);
            case CORRELATION -> new Correlation(factory(provider), workload, conductor);
            case ONE_CONNECTION -> new BusyConnection(factory(provider), workload, conductor);
            case LARGE -> new LargeMessage(factory(provider), workload, conductor);
            case SUBSCRIPTIONS, LIKE_SUBSCRIPTIONS, SELECTORS, GROUPS ->
                () -> STANDING.turn(jms(provider), workload, conductor);
        };
    }

    private static ConnectionFactory factory(Provider provider) {
        return jms(provider).factory();
    }

    static JmsProvider jms(Provider provider) {
        if (provider instanceof JmsProvider jms) {
            return jms;
        }
        throw new IllegalArgumentException("this workload needs a Jakarta Messaging provider");
    }
}
