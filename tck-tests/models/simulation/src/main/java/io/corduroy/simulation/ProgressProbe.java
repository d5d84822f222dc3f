package io.corduroy.simulation;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.simulation.script.Destinations;
import io.corduroy.simulation.script.MessageModel;
import io.corduroy.simulation.script.Publisher;
import io.corduroy.simulation.script.Receiver;
import io.corduroy.simulation.script.ScriptedConnection;
import io.corduroy.simulation.script.Stage;
import java.util.List;
import java.util.stream.IntStream;

/** Sends and receives steadily on one partition, and measures for how long each makes no progress. */
final class ProgressProbe {
    private static final long PAUSE_US = 500_000;

    /** A longer gap counts as an outage in full, so a partition that only crawls does not count as serving. */
    private static final long LONGEST_GAP_US = 3_000_000;

    private static final int STEADY_COUNT = 3;

    /** Uses up a segment within seconds, so that a full disk shows. */
    private static final String PADDING = "x".repeat(2_900);

    final int partition;
    private final Stage stage;
    private final MessageModel model;
    private final DestinationName queue;
    private final Outage sends = new Outage();
    private final Outage deliveries = new Outage();
    private int reportedFailures;
    private boolean sending;
    private boolean stopped;

    ProgressProbe(Stage stage, MessageModel model, int partition, int partitions) {
        this.stage = stage;
        this.model = model;
        this.partition = partition;
        queue = IntStream.iterate(0, i -> i + 1)
                .mapToObj(i -> new DestinationName(DestinationName.Kind.QUEUE, "progress-" + i))
                .filter(name -> MetadataImage.partitionOf(name, partitions) == partition)
                .findFirst()
                .orElseThrow();
    }

    void start(List<String> addresses, long reconnectTimeoutMs) {
        stage.connect("", addresses, reconnectTimeoutMs, connection -> {
            connection.whenFailed(failure -> onReported(connection));
            Publisher publisher = new Publisher(connection);
            Destinations.create(
                    connection,
                    List.of(queue),
                    () -> publisher.resolve(List.of(queue), () -> {
                        send(publisher);
                        receive(addresses, reconnectTimeoutMs);
                    }));
        });
    }

    private void send(Publisher publisher) {
        if (stopped) {
            return;
        }
        MessageModel.Unit unit = new MessageModel.Unit();
        model.requested(unit);
        MessageModel.Message message = model.sending(publisher.connection.name, queue, true, unit);
        message.routeTo(queue, true);
        sending = true;
        publisher.sendPadded(message, PADDING, failure -> {
            sending = false;
            model.ended(unit, Publisher.outcomeOf(failure));
            if (failure.isEmpty()) {
                sends.onProgress();
                stage.totals.count("probes confirmed");
            }
            publisher.connection.after(PAUSE_US, () -> send(publisher));
        });
    }

    /** A receiver whose connection fails is replaced by one that never gives up. */
    private void receive(List<String> addresses, long reconnectTimeoutMs) {
        stage.connect("", addresses, reconnectTimeoutMs, connection -> {
            connection.whenFailed(failure -> {
                onReported(connection);
                receive(addresses, -1);
            });
            new Receiver(connection, queue, model, 0, sight -> {
                        model.onSeen(sight, true);
                        deliveries.onProgress();
                    })
                    .start();
        });
    }

    private void onReported(ScriptedConnection connection) {
        reportedFailures++;
        stage.totals.count("outages reported by clients");
        connection.kill();
    }

    boolean hasBegun() {
        return deliveries.lastUs > 0;
    }

    /** Whether sender and receiver have both been told that their connections have failed. */
    boolean hasReported() {
        return reportedFailures == 2;
    }

    boolean isSteady() {
        return sends.isSteady() && deliveries.isSteady();
    }

    long outageUs() {
        return Math.max(sends.totalUs(), deliveries.totalUs());
    }

    void stop() {
        stopped = true;
    }

    boolean isSending() {
        return sending;
    }

    /** The sum of the long gaps since the first progress. */
    private final class Outage {
        private long lastUs;
        private long endedUs;
        private int inARow;

        void onProgress() {
            inARow = totalUs() == endedUs ? inARow + 1 : 1;
            endedUs = totalUs();
            lastUs = stage.world.nowUs();
        }

        boolean isSteady() {
            return inARow >= STEADY_COUNT && stage.world.nowUs() - lastUs <= 2 * PAUSE_US;
        }

        long totalUs() {
            long gapUs = stage.world.nowUs() - lastUs;
            return endedUs + (lastUs > 0 && gapUs > LONGEST_GAP_US ? gapUs : 0);
        }
    }
}
