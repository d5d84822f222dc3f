package io.corduroy.model;

import io.corduroy.model.History.Action;
import io.corduroy.model.History.Client;
import io.corduroy.model.History.Kind;
import io.corduroy.model.History.Layout;
import io.corduroy.model.History.Mode;
import io.corduroy.model.History.Redelivery;
import io.corduroy.model.History.Selector;
import io.corduroy.model.History.Source;
import io.corduroy.model.History.Step;
import io.corduroy.model.History.Trait;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Draws a history from a seed. Addresses that start with q are queues; the others are topics. */
final class Generator {
    private static final int SHADES = 3;
    private static final int LARGE_BYTES = 1 << 20;
    private static final List<String> TOPICS = List.of("a.x", "a.y", "b.x", "b.y");

    private final SplittableRandom random;
    /** Apart from the other draws, so that a seed has the same steps in either mode. */
    private final SplittableRandom individual;

    private final List<Source> sources = new ArrayList<>();
    private final List<Client> clients = new ArrayList<>();
    private final List<Step> steps = new ArrayList<>();

    private Generator(long seed) {
        random = new SplittableRandom(seed);
        individual = new SplittableRandom(~seed);
    }

    static History history(long seed) {
        return new Generator(seed).draw(seed);
    }

    /** A short history for the {@link Ledger}: persistent messages, several consumers per session, and many closes. */
    static History forLedger(long seed) {
        return new Generator(seed).drawForLedger(seed);
    }

    private History drawForLedger(long seed) {
        for (int count = any(1, 2, 2, 3); count > 0; count--) {
            boolean topic = oneIn(4);
            String name = (topic ? "t" : "q") + sources.size();
            sources.add(
                    new Source(sources.size(), topic ? Kind.DURABLE : Kind.QUEUE, name, List.of(name), Selector.NONE));
        }
        List<Source> queues =
                sources.stream().filter(each -> each.kind().isQueue()).toList();
        addLedgerClient(sources);
        if (!queues.isEmpty() && oneIn(3)) {
            addLedgerClient(queues.subList(random.nextInt(queues.size()), queues.size()));
        }
        step(Action.SEND, 0, 4 + random.nextInt(12));
        for (int count = 6 + random.nextInt(8); count > 0; count--) {
            int client = random.nextInt(clients.size());
            switch (random.nextInt(8)) {
                case 0, 1 -> step(Action.SEND, 0, near(0));
                case 2, 3, 4, 5 -> {
                    step(Action.RECEIVE, client, 1 + random.nextInt(oneIn(4) ? 8 : 3));
                    if (!oneIn(4)) {
                        step(any(Action.COMMIT, Action.COMMIT, Action.ROLL_BACK), client, 0);
                    }
                }
                default -> {
                    step(any(Action.CLOSE, Action.CLOSE_CONSUMERS, Action.CLOSE_CONSUMERS), client, 0);
                    step(Action.OPEN, client, 0);
                }
            }
        }
        steps.add(1 + random.nextInt(steps.size() - 1), new Step(Action.FAULT, 0, 0, 0));
        return new History(
                seed,
                Layout.COMPOSITE,
                false,
                Redelivery.IMMEDIATE,
                0,
                oneIn(4) ? List.of() : List.of(Trait.PRIORITIES),
                sources.stream().map(Source::addresses).toList(),
                List.copyOf(sources),
                List.of(any(Mode.AUTO, Mode.TRANSACTED)),
                List.copyOf(clients),
                List.copyOf(steps));
    }

    private void addLedgerClient(List<Source> of) {
        Mode mode = any(
                Mode.AUTO, Mode.DUPS_OK, Mode.CLIENT, Mode.CLIENT, Mode.INDIVIDUAL, Mode.TRANSACTED, Mode.TRANSACTED);
        clients.add(new Client(mode, oneIn(4), List.copyOf(of), Selector.NONE));
    }

    private History draw(long seed) {
        Layout layout = oneIn(4) ? Layout.QUEUE : any(Layout.values());
        List<List<String>> targets = drawSources(layout);
        sources.forEach(this::drawClients);
        int threshold = oneIn(150) ? any(4096, 8192) : any(0, 0, 0, 0, 0, 32, 32, 32, 32, 256);
        // Outside a transaction, each send to a composite waits for a commit of its own.
        Mode plain = layout == Layout.COMPOSITE && threshold > 32 ? Mode.TRANSACTED : Mode.AUTO;
        List<Mode> producers = Stream.generate(() -> any(plain, plain, Mode.TRANSACTED, Mode.XA))
                .limit(oneIn(3) ? 2 : 1)
                .toList();
        drawSteps(producers.size(), threshold);
        return new History(
                seed,
                layout,
                layout == Layout.STREAM ? oneIn(2) : layout == Layout.QUEUE && oneIn(4),
                oneIn(8) ? Redelivery.DELAYED : oneIn(8) ? Redelivery.BLOCKING : Redelivery.IMMEDIATE,
                any(0, 0, 0, 0, 0, 1, 2, 5, 40, 5000),
                Stream.of(Trait.values())
                        .filter(trait -> oneIn(trait == Trait.LARGE_BODIES ? 25 : trait == Trait.GROUP_ENDS ? 2 : 5))
                        .toList(),
                targets,
                List.copyOf(sources),
                producers,
                List.copyOf(clients),
                List.copyOf(steps));
    }

    private List<List<String>> drawSources(Layout layout) {
        if (layout == Layout.QUEUE) {
            add(Kind.QUEUE, "q");
            return List.of(List.of("q"));
        }
        if (layout == Layout.COMPOSITE) {
            add(Kind.QUEUE, "q1");
            add(Kind.QUEUE, "q2");
            boolean list = oneIn(2);
            add(list ? Kind.NON_DURABLE : any(Kind.NON_DURABLE, Kind.DURABLE), list ? "a.x,b.y" : "a.x");
            return List.of(List.of("q1", "q2"), List.of("q2", "q1", "a.x"), List.of("q1"), List.of("b.y"));
        }
        for (int count = any(1, 1, 2, 3); count > 0; count--) {
            Kind kind = any(Kind.NON_DURABLE, Kind.DURABLE, Kind.SHARED, Kind.SHARED_DURABLE);
            switch (layout) {
                case STREAM -> add(oneIn(3) ? Kind.READER : kind, "a.x");
                case WILDCARD -> add(kind, any("a.*", "*.x", ">"));
                case VIRTUAL_TOPIC -> add(Kind.BOUND_QUEUE, any("a.x", "a.*", "*.*"));
                default -> add(kind, "a.x");
            }
        }
        boolean several = layout == Layout.WILDCARD || layout == Layout.VIRTUAL_TOPIC;
        return several ? TOPICS.stream().map(List::of).toList() : List.of(List.of("a.x"));
    }

    private void add(Kind kind, String name) {
        String regex =
                name.replace(".", "\\.").replace("*", "\\w").replace(">", ".*").replace(',', '|');
        List<String> addresses = kind == Kind.QUEUE
                ? List.of(name)
                : TOPICS.stream().filter(topic -> topic.matches(regex)).toList();
        sources.add(new Source(sources.size(), kind, name, addresses, kind.isQueue() ? Selector.NONE : selector()));
    }

    private void drawClients(Source source) {
        Kind kind = source.kind();
        int count = kind.isQueue() || kind.isShared() ? any(1, 1, 2, sources.size() == 1 ? 3 : 2) : 1;
        for (int i = 0; i < count; i++) {
            if (i == 0 && !clients.isEmpty() && oneIn(4) && join(source)) {
                continue;
            }
            Mode mode = any(Mode.AUTO, Mode.DUPS_OK, Mode.CLIENT, Mode.TRANSACTED, Mode.XA);
            mode = mode == Mode.CLIENT && individual.nextBoolean() ? Mode.INDIVIDUAL : mode;
            // The specification has no XA listener outside a container, and a stream reader has no XA.
            mode = mode == Mode.XA && kind == Kind.READER ? Mode.TRANSACTED : mode;
            boolean listens = mode != Mode.XA && random.nextInt(5) < 2;
            clients.add(new Client(mode, listens, List.of(source), kind.isQueue() ? selector() : Selector.NONE));
        }
    }

    /** Gives the last client a second consumer, unless its client ID would split a shared subscription. */
    private boolean join(Source source) {
        Client last = clients.get(clients.size() - 1);
        List<Source> both =
                Stream.concat(last.sources().stream(), Stream.of(source)).toList();
        List<Kind> kinds = both.stream().map(Source::kind).toList();
        if ((kinds.contains(Kind.DURABLE) && kinds.stream().anyMatch(Kind::isShared))
                || (kinds.contains(Kind.READER) && last.mode() == Mode.XA)) {
            return false;
        }
        clients.set(clients.size() - 1, new Client(last.mode(), last.listens(), both, last.selector()));
        return true;
    }

    private void drawSteps(int producers, int threshold) {
        for (int client = 0; client < clients.size(); client++) {
            if (!oneIn(4)) {
                step(oneIn(6) ? Action.OPEN_STOPPED : Action.OPEN, client, 0);
            }
        }
        step(Action.SEND, 0, near(threshold));
        int backlogs = threshold > 256 ? 0 : 2;
        for (int count = 6 + random.nextInt(20); count > 0; count--) {
            int client = random.nextInt(clients.size());
            int producer = random.nextInt(producers);
            switch (random.nextInt(20)) {
                case 0, 1, 2, 3 -> step(Action.SEND, producer, near(oneIn(3) && backlogs-- > 0 ? threshold : 0));
                case 4 -> step(oneIn(2) ? Action.SEND_AND_ROLL_BACK : Action.SEND, producer, near(0));
                case 5, 6, 7, 8, 9 -> {
                    step(Action.RECEIVE, client, near(oneIn(3) ? threshold : 0));
                    if (oneIn(5)) {
                        step(Action.PREPARE, client, 0);
                    }
                    if (!oneIn(3)) {
                        step(any(Action.COMMIT, Action.ROLL_BACK), client, 0);
                    }
                }
                case 10 -> step(any(Action.COMMIT, Action.ROLL_BACK), client, 0);
                case 11, 12 -> step(Action.OPEN, client, 0);
                case 13, 14 -> {
                    step(any(Action.CLOSE, Action.CLOSE, Action.CLOSE_CONSUMERS), client, 0);
                    if (!oneIn(3)) {
                        step(oneIn(2) ? Action.OPEN : oneIn(3) ? Action.OPEN_STOPPED : Action.DRAIN, client, 0);
                    }
                }
                case 15, 16 -> step(Action.STOP, client, 0);
                case 17, 18 -> step(Action.START, client, 0);
                default -> step(Action.DRAIN, 0, 0);
            }
        }
        steps.add(2 + random.nextInt(steps.size() - 2), new Step(Action.FAULT, 0, 0, 0));
    }

    private void step(Action action, int actor, int count) {
        steps.add(new Step(action, actor, count, random.nextLong()));
    }

    /** A count at a threshold, just beside it or well above it; a small one for 0. */
    private int near(int threshold) {
        if (threshold == 0) {
            return 1 + random.nextInt(oneIn(2) ? 3 : 12);
        }
        return threshold + (oneIn(2) ? random.nextInt(-2, 3) : random.nextInt(-threshold / 8, threshold / 2));
    }

    private Selector selector() {
        return oneIn(4) ? new Selector(random.nextInt(SHADES)) : Selector.NONE;
    }

    /** Draws the messages of a send step. Those of a group share their shade, priority and delivery mode. */
    static List<Sent> messages(History history, Step step, int firstId) {
        Generator generator = new Generator(step.seed());
        List<Sent> messages = new ArrayList<>();
        for (int i = 0; i < step.count(); i++) {
            messages.add(generator.message(history, step, firstId + i));
        }
        return messages;
    }

    private Sent message(History history, Step step, int id) {
        List<Trait> traits = history.traits();
        int group = history.groups() == 0 || oneIn(5) ? -1 : random.nextInt(history.groups());
        Generator shared = group < 0 ? this : new Generator(history.seed() * 31 + group);
        int bodyBytes = random.nextInt(40);
        if (traits.contains(Trait.LARGE_BODIES) && oneIn(2 * step.count())) {
            int largest = history.layout() == Layout.STREAM ? LARGE_BYTES - 4096 : LARGE_BYTES * 5 / 4;
            bodyBytes = Math.min(largest, LARGE_BYTES + any(-LARGE_BYTES / 2, -4096, -1, 0, 1, LARGE_BYTES));
        }
        return new Sent(
                id,
                step.actor(),
                history.targets().get(random.nextInt(history.targets().size())),
                traits.contains(Trait.PRIORITIES) ? shared.any(0, 4, 4, 7, 9) : 4,
                !(traits.contains(Trait.NON_PERSISTENT) && shared.oneIn(2)),
                shared.random.nextInt(SHADES),
                group < 0 ? null : "g" + group,
                group >= 0 && traits.contains(Trait.GROUP_ENDS) && oneIn(3),
                group < 0 && traits.contains(Trait.DELAYS) && oneIn(4) ? any(1, 20, 60) : 0,
                bodyBytes);
    }

    /** A message that every selector selects and that follows its producer's earlier persistent ones. */
    static Sent sentinel(int id, int producer, List<String> addresses) {
        return new Sent(id, producer, addresses, 0, true, SHADES, null, false, 0, 0);
    }

    private boolean oneIn(int count) {
        return random.nextInt(count) == 0;
    }

    @SafeVarargs
    private <T> T any(T... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
