package io.corduroy.scale.isolation;

import static io.corduroy.scale.isolation.FramePeer.ID;
import static io.corduroy.scale.isolation.FramePeer.LANE;
import static io.corduroy.scale.isolation.Target.size;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ClientFrame.OpenConsumer;
import io.corduroy.protocol.frame.Heartbeat;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.message.MessageEncoder;
import io.corduroy.protocol.message.MessageFields;
import io.corduroy.protocol.routing.TopicPattern;
import io.corduroy.scale.isolation.Peer.Crowd;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The frames of the client protocol. Here are the inputs for connections, sends and destinations. */
final class FrameInputs implements Catalogue {
    static final String LONGEST_TEXT = "x".repeat(65_535);

    @Override
    public Set<String> entryPoints() {
        return Stream.concat(Arrays.stream(ClientFrame.class.getDeclaredClasses()), Stream.of(Heartbeat.class))
                .filter(type ->
                        type == Heartbeat.class || (type.isRecord() && ClientFrame.class.isAssignableFrom(type)))
                .map(Class::getSimpleName)
                .collect(Collectors.toSet());
    }

    @Override
    public List<CostlyInput> inputs() {
        List<CostlyInput> all = new ArrayList<>(List.of(
                input("Hello", "unfinished, on many connections", FrameInputs::unfinishedHellos),
                input("Heartbeat Bye", "a flood", FrameInputs::heartbeats),
                input("Attach Resumed", "with requests before the response", FrameInputs::attaches),
                input("Send", "unfinished, on many connections", FrameInputs::unfinishedSends),
                input("Send", "the largest, on many connections", FrameInputs::largestSends),
                input("Send", "pipelined, on many connections", FrameInputs::pipelinedSends),
                input("SendRun", "the most sends, on many connections", FrameInputs::runs),
                input("SendChunk FetchChunk", "the smallest chunks", FrameInputs::chunks),
                input("AwaitRoom ExceedLimit CheckRoom", "floods", FrameInputs::awaitRoom),
                input("GatherTopics RoutesForgotten", "floods", FrameInputs::gatherTopics),
                input("Credit", "many consumers that do not read", FrameInputs::unreadDeliveries),
                input("Unsubscribe", "long errors that are not read", FrameInputs::unreadErrors),
                input("Admin", "the longest arguments, and a flood", FrameInputs::admin)));
        all.addAll(StreamFrameInputs.all());
        all.addAll(ConsumerFrameInputs.all());
        all.addAll(TransactionFrameInputs.all());
        all.add(input("OpenDestination", "until the limit", FrameInputs::destinations)
                .spoilingServer());
        all.add(TokenInputs.input());
        all.add(MirrorInputs.input());
        return all;
    }

    /** @param frames separated by spaces */
    static CostlyInput input(String frames, String how, CostlyInput.Action action) {
        return CostlyInput.of("frame " + frames + ": " + how, Set.of(frames.split(" ", -1)), action);
    }

    private static String unfinishedHellos(Target target) throws Exception {
        try (Crowd<Peer> crowd = new Crowd<>(size(200, 4_000), () -> new Peer(target.clientAddress()))) {
            crowd.stuff(Peer.unfinished(16 << 10));
            new FramePeer(target).close();
            return crowd.peers.size() + " connections";
        }
    }

    private static String heartbeats(Target target) throws Exception {
        try (FramePeer peer = new FramePeer(target)) {
            int count = size(200_000, 3_000_000);
            return peer.flood(count, i -> i < count - 1 ? Heartbeat.INSTANCE : new ClientFrame.Bye())
                    .is(FramePeer.CLOSED)
                    .toString();
        }
    }

    /** An Attach behind a write waits for the disk, and the requests behind it wait for that. */
    private static String attaches(Target target) throws Exception {
        try (FramePeer peer = new FramePeer(target)) {
            ByteBuffer filler = ByteBuffer.allocate(1_000);
            peer.flood(
                    size(3_000, 30_000),
                    i -> i % 2 == 0
                            ? new ClientFrame.Attach(1, ID, peer.client, false)
                            : new ClientFrame.Resumed(1, ID));
            return peer.flood(size(3_000, 100_000), i -> switch (i) {
                        case 0 -> new ClientFrame.OpenProducer(1, ID, 1, 0);
                        case 1 -> new ClientFrame.Attach(1, ID, peer.client, false);
                        default -> new ClientFrame.Append(1, ID, 0, -1, 0, 0, filler, false, false);
                    })
                    .isAmong("Attached", "ProducerOpened", "Done", "DESTINATION_UNKNOWN", "PROTOCOL")
                    .toString();
        }
    }

    private static String unfinishedSends(Target target) throws Exception {
        try (Crowd<FramePeer> crowd = new Crowd<>(64, () -> new FramePeer(target));
                FramePeer other = new FramePeer(target)) {
            crowd.stuff(Peer.unfinished(other.welcome.maxFrameBytes()));
            return other.send(other.queue("unfinished"), 1, 0, FramePeer.message(1 << 20))
                    .is("SendConfirmed")
                    .toString();
        }
    }

    private static String largestSends(Target target) throws Exception {
        MessageFields fields = new MessageFields();
        IntStream.range(0, 480_000).forEach(i -> fields.property("p" + Integer.toString(i, 36), true));
        ByteBuffer message = MessageEncoder.encode(fields);
        try (Crowd<FramePeer> crowd = new Crowd<>(size(4, 48), () -> new FramePeer(target))) {
            return Tally.sum(crowd.each(peer -> peer.send(peer.queue("largest"), 1, 0, message)))
                    .is("SendConfirmed")
                    .toString();
        }
    }

    private static String pipelinedSends(Target target) throws Exception {
        ByteBuffer message = FramePeer.message(16_000);
        try (Crowd<FramePeer> crowd = new Crowd<>(size(20, 200), () -> new FramePeer(target))) {
            return Tally.sum(crowd.each(peer -> peer.send(peer.queue("pipelined"), 64, 0, message)))
                    .is("SendConfirmed")
                    .toString();
        }
    }

    private static String runs(Target target) throws Exception {
        try (Crowd<FramePeer> crowd = new Crowd<>(size(5, 50), () -> new FramePeer(target))) {
            return Tally.sum(crowd.each(peer -> peer.sendRuns(peer.queue("runs"), 16, FramePeer.message(0))))
                    .is("SendConfirmed")
                    .toString();
        }
    }

    private static String chunks(Target target) throws Exception {
        int count = size(1_000, 10_000);
        ByteBuffer chunk = ByteBuffer.allocate(4 << 10);
        try (FramePeer peer = new FramePeer(target)) {
            int queue = peer.queue("pieces");
            long producer = peer.producer();
            peer.flood(
                            count + 1,
                            i -> i < count
                                    ? new ClientFrame.SendChunk(1, producer, 1, i, true, chunk)
                                    : new ClientFrame.Send(
                                            1,
                                            producer,
                                            1,
                                            queue,
                                            0,
                                            true,
                                            false,
                                            LANE,
                                            1,
                                            0,
                                            0,
                                            "",
                                            count,
                                            Origin.HERE,
                                            FramePeer.message(0),
                                            false))
                    .is("SendConfirmed");
            long sequence = peer.call(FramePeer.consumer(1, queue, 1, List.of()), ServerFrame.Deliver.class)
                    .sequence();
            int requests = 5 * count;
            return peer.flood(
                            requests,
                            requests,
                            i -> new ClientFrame.FetchChunk(1, ID, 1, LANE, sequence, i * 7_919 % count))
                    .isAmong("Chunk", "RESOURCE_EXHAUSTED")
                    .toString();
        }
    }

    private static String awaitRoom(Target target) throws Exception {
        try (FramePeer peer = new FramePeer(target)) {
            peer.call(
                    new ClientFrame.Admin(
                            0, ID, "queue.create", Map.of("name", "full", "max-messages", "1", "overflow", "block")),
                    ServerFrame.Rows.class);
            peer.send(peer.queue("full"), 2, 0, FramePeer.message(0)).is("SendConfirmed", "SEND_BLOCKED");
            long producer = peer.producer();
            DestinationName absent = new DestinationName(DestinationName.Kind.QUEUE, "absent");
            return peer.flood(
                            size(10_000, 1_000_000),
                            i -> i % 2 == 0
                                    ? new ClientFrame.ExceedLimit(1, ID, producer)
                                    : i % 4 == 1
                                            ? new ClientFrame.AwaitRoom(1, ID, producer, 0)
                                            : new ClientFrame.CheckRoom(1, ID, producer, absent))
                    .is("Done")
                    .toString();
        }
    }

    private static String gatherTopics(Target target) throws Exception {
        DestinationName pattern = new DestinationName(DestinationName.Kind.TOPIC, TopicPattern.PREFIX + "gathered.#");
        try (FramePeer peer = new FramePeer(target)) {
            return peer.flood(size(10_000, 1_000_000), i -> {
                        if (i == 0) {
                            return new ClientFrame.OpenDestination(1, ID, pattern, true);
                        }
                        return i % 2 == 0
                                ? new ClientFrame.RoutesForgotten(1, i)
                                : new ClientFrame.GatherTopics(1, ID, pattern);
                    })
                    .isAmong("DestinationOpened", "Done", "RESOURCE_EXHAUSTED")
                    .toString();
        }
    }

    private static String unreadDeliveries(Target target) throws Exception {
        try (FramePeer sender = new FramePeer(target);
                Crowd<FramePeer> crowd = new Crowd<>(size(60, 200), () -> new FramePeer(target))) {
            int queue = sender.queue("unread");
            sender.send(queue, 12, 0, FramePeer.message(900_000)).is("SendConfirmed");
            OpenConsumer browser = new OpenConsumer(
                    1,
                    ID,
                    1,
                    1,
                    queue,
                    SubscriptionSpec.OF_QUEUE,
                    "",
                    0,
                    OpenConsumer.Mode.BROWSE,
                    List.of(),
                    Map.of());
            int logged = target.log().length();
            crowd.stuff(FramePeer.encode(2, i -> i == 0 ? browser : new ClientFrame.Credit(1, 1, Integer.MAX_VALUE)));
            target.awaitLog("the memory for unsent data", logged);
            return "their messages wait";
        }
    }

    private static String unreadErrors(Target target) throws Exception {
        SubscriptionSpec unknown =
                new SubscriptionSpec(SubscriptionSpec.Kind.SHARED_DURABLE, "", "x".repeat(8_000), false);
        try (Crowd<FramePeer> crowd = new Crowd<>(size(2, 20), () -> new FramePeer(target));
                FramePeer reader = new FramePeer(target)) {
            crowd.stuff(FramePeer.encode(10_000, i -> new ClientFrame.Unsubscribe(1, ID, unknown, true, "")));
            return reader.ask(new ClientFrame.Unsubscribe(1, ID, unknown, true, ""))
                    .is("SUBSCRIPTION_UNKNOWN")
                    .toString();
        }
    }

    /** The cost of each verb is the subject of another catalogue. */
    private static String admin(Target target) throws Exception {
        Map<String, String> arguments =
                IntStream.range(0, 63).boxed().collect(Collectors.toMap(i -> "a" + i, i -> LONGEST_TEXT));
        int count = size(1_000, 20_000);
        try (FramePeer peer = new FramePeer(target)) {
            peer.flood(1, 1, i -> new ClientFrame.Admin(0, ID, "queue.create", arguments))
                    .is("INVALID_ARGUMENT");
            return peer.flood(
                            count, count, i -> new ClientFrame.Admin(0, ID, "queue.stat", Map.of("name", "bystander")))
                    .isAmong("Rows", "RESOURCE_EXHAUSTED")
                    .toString();
        }
    }

    private static String destinations(Target target) throws Exception {
        String prefix = "q".repeat(DestinationName.MAX_NAME_LENGTH - 10);
        try (FramePeer peer = new FramePeer(target)) {
            return peer.flood(
                            size(12_000, 50_000),
                            i -> new ClientFrame.OpenDestination(
                                    1, ID, new DestinationName(DestinationName.Kind.QUEUE, prefix + i), true))
                    .is("DestinationOpened", "RESOURCE_EXHAUSTED")
                    .toString();
        }
    }
}
