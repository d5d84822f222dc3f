package io.corduroy.simulation.kafka;

import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.simulation.world.Chance;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/**
 * A Kafka client's connections, one per node. After a timeout it opens a new connection and repeats the request, while the
 * first one may still arrive.
 */
final class KafkaClient {

    /** A request, as the listener passes it on. */
    interface Command {
        ClientFrame.Command build(ListenerSession session, long requestId);
    }

    private static final long BACKOFF_US = 50_000;
    private static final long LONGEST_BACKOFF_US = 400_000;
    private static final List<Long> LONGEST_DELAYS_US = List.of(20_000L, 100_000L, 1_000_000L);
    private static final long LINGER_US = 200_000;
    private static final int MOST_OVERTAKERS = 6;

    final String name;
    final Chance chance;
    private final KafkaStage stage;
    private final Map<String, ListenerSession> sessions = new TreeMap<>();

    /** Late requests that arrive with a later change, by its number. A delay would rarely end within the next transaction. */
    private final Map<Integer, Runnable> overtaken = new TreeMap<>();

    private MetadataImage image;
    private String imageOrigin = "";
    private int failures;
    private int changes;
    private boolean dead;

    KafkaClient(KafkaStage stage, String role) {
        this.stage = stage;
        name = role + " " + stage.nextClientNumber();
        chance = stage.world.chance("Kafka " + name);
        image = new MetadataImage(0, List.of());
    }

    /** Runs a step of the client's script, unless it has died by then. */
    void after(long delayUs, Runnable step) {
        stage.world.after(delayUs, () -> {
            if (!dead) {
                step.run();
            }
        });
    }

    void retry(Runnable step) {
        after(chance.between(1_000L, Math.min(LONGEST_BACKOFF_US, BACKOFF_US * (1 + failures))), step);
    }

    /** Its requests in transit still arrive. */
    void kill() {
        dead = true;
        reconnect();
    }

    /** Closes all connections; the next request opens another. */
    void reconnect() {
        List<ListenerSession> open = List.copyOf(sessions.values());
        sessions.clear();
        open.forEach(ListenerSession::close);
    }

    /** Sends a request to a log partition's leader. */
    void request(int partition, LongFunction<ClientFrame.Command> command, Consumer<Response> caller) {
        Consumer<Response> ended = whileAlive(caller);
        withLeader(partition, ended, address -> sessionTo(address).request(partition, command, ended));
    }

    /** The same for a request that changes something, at which faults are aimed. */
    void change(int partition, Command command, Consumer<Response> caller) {
        Optional.ofNullable(overtaken.remove(++changes)).ifPresent(Runnable::run);
        if (stage.invitesFault(chance)) {
            stage.world.after(chance.delayUs(chance.pick(List.of(500L, 2_000L, 10_000L))), stage.world::inviteFault);
        }
        boolean late = stage.delaysRequest(chance);
        Consumer<Response> ended = whileAlive(caller);
        withLeader(partition, ended, address -> {
            ListenerSession session = sessionTo(address);
            if (!late) {
                session.request(partition, id -> command.build(session, id), ended);
                return;
            }
            session.whenOpen(() -> {
                sessions.remove(address, session);
                session.abandon();
                deliverLate(session, partition, command);
                after(chance.between(100L, 5_000L), () -> ended.accept(Response.LOST));
            });
        });
    }

    private void deliverLate(ListenerSession session, int partition, Command command) {
        Runnable arrival = () -> {
            stage.count("late requests");
            session.request(partition, id -> command.build(session, id), ignored -> {});
            stage.world.after(chance.between(0L, LINGER_US), session::close);
        };
        if (chance.oneIn(2)) {
            overtaken.put(changes + chance.between(2, MOST_OVERTAKERS), arrival); // may replace one, which is then lost
        } else {
            stage.world.after(chance.oneIn(3) ? 0 : chance.between(0L, chance.pick(LONGEST_DELAYS_US)), arrival);
        }
    }

    private Consumer<Response> whileAlive(Consumer<Response> caller) {
        return response -> {
            failures = response.isRetriable() ? failures + 1 : 0;
            if (!dead) {
                caller.accept(response);
            }
        };
    }

    /** After a failure, or without a known leader, it asks any node for metadata. */
    private void withLeader(int partition, Consumer<Response> otherwise, Consumer<String> next) {
        Optional<String> leader = leaderOf(partition);
        if (leader.isPresent() && (failures == 0 || stage.addresses.size() == 1)) {
            next.accept(leader.get());
            return;
        }
        sessionTo(chance.pick(stage.addresses)).whenOpen(() -> {
            if (!dead) {
                leaderOf(partition).ifPresentOrElse(next, () -> otherwise.accept(Response.LOST));
            }
        });
    }

    private Optional<String> leaderOf(int partition) {
        return image.partitions().stream()
                .filter(each -> each.partition() == partition && each.leaderNode() >= 0)
                .map(each -> each.leaderAddress().isEmpty() ? imageOrigin : each.leaderAddress())
                .findFirst();
    }

    private ListenerSession sessionTo(String address) {
        ListenerSession session = sessions.get(address);
        if (session == null || session.isClosed()) {
            session = new ListenerSession(stage.shared, address, newer -> {
                if (newer.version() >= image.version()) {
                    image = newer;
                    imageOrigin = address;
                }
            });
            sessions.put(address, session);
        }
        return session;
    }
}
