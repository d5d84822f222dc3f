package io.corduroy.interop;

import io.corduroy.harness.Await;
import io.corduroy.harness.BrokerProcess;
import io.corduroy.harness.Program;
import io.corduroy.harness.Sizes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;

/**
 * Feeds a tool that writes to a cluster, and kills a node and the tool in turn. Each kill follows the tool's first
 * write for a portion of the input, which is usually within a transaction.
 */
public final class KillScenario implements AutoCloseable {
    /** The size of the input. */
    public static final int MESSAGES = Integer.getInteger("kafka.messages", Sizes.of(2_000, 10_000));

    private static final int KILLS = Integer.getInteger("kafka.kills", 1);

    private final Random random = new Random(Long.getLong("kafka.seed", 1));
    private final Cluster cluster;
    private final Admin admin;
    private final CommittedRecords output;
    private final Callable<Program> launcher;
    private Program tool;

    /** The source of the tool's input. */
    @FunctionalInterface
    public interface Input {
        /** Writes the items of a range, and returns how many distinct keys the output then has in all. */
        int write(int from, int to) throws Exception;
    }

    /** Starts the tool, which writes to the topic that the output follows. */
    public KillScenario(Cluster cluster, CommittedRecords output, Callable<Program> launcher) throws Exception {
        this.cluster = cluster;
        this.output = output;
        this.launcher = launcher;
        this.tool = launcher.call();
        this.admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()));
    }

    /** Writes the items below the count with the kills in between, and waits for all their output. */
    public void run(int count, Input input) throws Exception {
        int portions = 2 * KILLS + 2;
        awaitKeys(input.write(0, count / portions));
        for (int portion = 1; portion <= 2 * KILLS; portion++) {
            int from = count / portions * portion;
            long end = end(IsolationLevel.READ_UNCOMMITTED);
            FutureTask<Integer> writing = new FutureTask<>(() -> input.write(from, from + count / portions));
            BrokerProcess leader = randomLeader();
            new Thread(writing, "input").start();
            await("the tool writes beyond " + end, () -> {
                requireNoFailure(writing);
                return end(IsolationLevel.READ_UNCOMMITTED) > end;
            });
            if (portion % 2 == 1) {
                leader.kill();
                awaitKeys(writing.get());
                leader.start();
            } else {
                tool.close();
                long undecided = end(IsolationLevel.READ_UNCOMMITTED) - end(IsolationLevel.READ_COMMITTED);
                System.out.println("killed the tool with " + undecided + " offsets above the last stable offsets");
                tool = launcher.call();
                awaitKeys(writing.get());
            }
        }
        awaitKeys(input.write(count / portions * (portions - 1), count));
    }

    /** Stops the tool with SIGTERM, runs the action, and starts the tool again. */
    public void restart(Callable<?> whileStopped) throws Exception {
        tool.stop();
        whileStopped.call();
        tool = launcher.call();
    }

    /** Waits until the output has this many distinct keys. */
    public void awaitKeys(int keys) throws Exception {
        await("the output has " + keys + " keys", () -> output.countKeys() >= keys);
    }

    /** Waits for the condition, and fails at once if the tool exits with an error. */
    public void await(String description, Await.Condition<Exception> condition) throws Exception {
        Await.until(description, () -> {
            tool.requireNoFailure();
            return condition.holds();
        });
    }

    private static void requireNoFailure(Future<?> task) throws Exception {
        if (task.isDone()) {
            task.get();
        }
    }

    private BrokerProcess randomLeader() throws Exception {
        List<String> topic = List.of(output.partitions().iterator().next().topic());
        List<Node> leaders = new ArrayList<>();
        await(
                topic + " has a leader",
                () -> leaders.addAll(admin.describeTopics(topic).allTopicNames().get().values().stream()
                        .flatMap(found -> found.partitions().stream())
                        .map(partition -> partition.leader())
                        .filter(Objects::nonNull)
                        .toList()));
        return cluster.node(leaders.get(random.nextInt(leaders.size())).id());
    }

    /** Sums the end offsets of the output. */
    private long end(IsolationLevel isolation) throws Exception {
        Map<TopicPartition, OffsetSpec> latest = output.partitions().stream()
                .collect(Collectors.toMap(Function.identity(), partition -> OffsetSpec.latest()));
        return admin.listOffsets(latest, new ListOffsetsOptions(isolation)).all().get().values().stream()
                .mapToLong(found -> found.offset())
                .sum();
    }

    @Override
    public void close() {
        tool.close();
        admin.close();
    }
}
