package io.corduroy.broker.state.transaction;

import io.corduroy.broker.state.client.ClientState;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.state.duplicate.DuplicateId;
import io.corduroy.broker.state.duplicate.SentId;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.LaneRangeSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An undecided transaction: its sends and acknowledgments, in order. */
public final class Transaction {
    private final long id;
    private final ClientState client;
    private final int session;
    private final long number;
    private final Sends durableSends = new Sends();
    private final List<Acknowledgment> acknowledgments = new ArrayList<>();

    /** A prefix of the append-only {@link #acknowledgments}, by subscription. Filled when a client resumes. */
    private final Map<Integer, LaneRangeSet> index = new HashMap<>(0);

    private int indexedCount;

    private @Nullable PreparedTransaction prepared;

    /** Messages acknowledged in one subscription. */
    public record Acknowledgment(int subscription, List<LaneRange> ranges) {}

    /** The addresses and targets of the sends, in parallel arrays. */
    public static final class Sends {
        /** The destination of a send that counts for its transaction and reaches nobody. */
        public static final int NOWHERE = 0;

        public int count;
        public long[] positions = new long[4];
        public char[] recordIndexes = new char[4];
        public int[] recordBytes = new int[4];
        public int[] destinations = new int[4];
        public byte[] lanes = new byte[4];
        public long[] expirations = new long[4];
        /** 0 for no delay. */
        public long[] dueTimes = new long[4];
        /** Empty until a send has a duplicate ID. */
        private @Nullable DuplicateId[] duplicateIds = {};

        /** A snapshot reads the same arrays, so addresses are copied before they change. */
        private boolean addressesAreShared;

        public void add(
                long position,
                int recordIndex,
                int lengthBytes,
                int destination,
                int lane,
                long expirationMs,
                long dueMs) {
            if (count == positions.length) {
                int length = count + count / 2;
                positions = Arrays.copyOf(positions, length);
                recordIndexes = Arrays.copyOf(recordIndexes, length);
                recordBytes = Arrays.copyOf(recordBytes, length);
                destinations = Arrays.copyOf(destinations, length);
                lanes = Arrays.copyOf(lanes, length);
                expirations = Arrays.copyOf(expirations, length);
                dueTimes = Arrays.copyOf(dueTimes, length);
            }
            positions[count] = position;
            recordIndexes[count] = (char) recordIndex;
            recordBytes[count] = lengthBytes;
            destinations[count] = destination;
            lanes[count] = (byte) lane;
            expirations[count] = expirationMs;
            dueTimes[count] = dueMs;
            count++;
        }

        /** A copy that another thread may read; it shares the arrays and ends before anything added later. */
        public Sends frozen() {
            Sends copy = new Sends();
            copy.count = count;
            copy.positions = positions;
            copy.recordIndexes = recordIndexes;
            copy.recordBytes = recordBytes;
            copy.destinations = destinations;
            copy.lanes = lanes;
            copy.expirations = expirations;
            copy.dueTimes = dueTimes;
            copy.duplicateIds = duplicateIds;
            addressesAreShared = true;
            return copy;
        }

        public void relocate(int send, long position, int recordIndex) {
            if (addressesAreShared) {
                positions = positions.clone();
                recordIndexes = recordIndexes.clone();
                addressesAreShared = false;
            }
            positions[send] = position;
            recordIndexes[send] = (char) recordIndex;
        }

        /** Replaces the array, which a snapshot may be reading. */
        public void unaddress(int destination) {
            destinations = Arrays.stream(destinations)
                    .map(id -> id == destination ? NOWHERE : id)
                    .toArray();
        }

        public boolean hasDuplicateIds() {
            return duplicateIds.length > 0;
        }

        public void setDuplicateIdOfLast(DuplicateId id) {
            setDuplicateId(count - 1, id);
        }

        public void setDuplicateId(int send, DuplicateId id) {
            if (duplicateIds.length < positions.length) {
                duplicateIds = Arrays.copyOf(duplicateIds, positions.length);
            }
            duplicateIds[send] = id;
        }

        public @Nullable DuplicateId duplicateId(int send) {
            return send < duplicateIds.length ? duplicateIds[send] : null;
        }
    }

    public Transaction(long id, ClientState client, int session, long number) {
        this.id = id;
        this.client = client;
        this.session = session;
        this.number = number;
    }

    /** The ID within this partition. */
    public long id() {
        return id;
    }

    public ClientState client() {
        return client;
    }

    public int session() {
        return session;
    }

    /** The number within its session. */
    public long number() {
        return number;
    }

    /** The cluster-wide name. */
    public TransactionName name() {
        return new TransactionName(client.instance(), session, number);
    }

    /** The coordinator and participants; null until the transaction is prepared. */
    public @Nullable PreparedTransaction prepared() {
        return prepared;
    }

    public void prepare(PreparedTransaction how) {
        prepared = how;
    }

    public Sends durableSends() {
        return durableSends;
    }

    public List<Acknowledgment> acknowledgments() {
        return acknowledgments;
    }

    /** Whether a delivery was acknowledged in it. */
    public boolean acknowledges(Subscription subscription, int lane, long sequence) {
        for (; indexedCount < acknowledgments.size(); indexedCount++) {
            Acknowledgment each = acknowledgments.get(indexedCount);
            index.computeIfAbsent(each.subscription(), missing -> new LaneRangeSet())
                    .addAll(each.ranges());
        }
        LaneRangeSet found = index.get(subscription.id());
        return found != null && found.contains(lane, sequence);
    }

    /** Receives the acknowledgments of a transaction. */
    @FunctionalInterface
    public interface AcknowledgmentVisitor {
        void visit(int subscription, LaneRange range);
    }

    public void forEachAcknowledged(AcknowledgmentVisitor visitor) {
        acknowledgments.forEach(each -> each.ranges().forEach(range -> visitor.visit(each.subscription(), range)));
    }

    /** The duplicate IDs of the durable messages that were sent in it. */
    public List<SentId> duplicateIds() {
        List<SentId> ids = new ArrayList<>(0);
        for (int i = 0; i < durableSends.count && durableSends.hasDuplicateIds(); i++) {
            DuplicateId id = durableSends.duplicateId(i);
            if (id != null) {
                ids.add(new SentId(durableSends.destinations[i], id));
            }
        }
        return ids;
    }

    /** How many durable messages were sent in it. */
    public long sendCount() {
        return durableSends.count;
    }

    /** How many durable messages were acknowledged in it. */
    public long acknowledgmentCount() {
        long count = 0;
        for (Acknowledgment each : acknowledgments) {
            for (LaneRange range : each.ranges()) {
                count += range.count();
            }
        }
        return count;
    }
}
