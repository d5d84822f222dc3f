package io.corduroy.broker.record;

import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.destination.SubscriptionSpec;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * This log partition's step of an administrative operation, kept until the home partition releases it. Meanwhile it
 * blocks client requests that would invalidate the step. Records and checkpoint items have the same body.
 *
 * @param home the coordinating log partition
 * @param destinationId ID of the queue or stream partition when the step was prepared, 0 if it did not exist
 */
public record PreparedStep(
        Key key,
        int home,
        DestinationName queuePartition,
        int destinationId,
        String verb,
        Map<String, String> arguments) {

    /** Identifies a step in the whole cluster. */
    public record Key(String operation, int step) implements Comparable<Key> {
        /** The {@link RecordType#STEP_RELEASED} record. */
        public ByteBuffer released() {
            ByteBuffer out = DecidedOperation.begin(RecordType.STEP_RELEASED, operation.length());
            put(out);
            return out.flip();
        }

        private void put(ByteBuffer out) {
            Varints.putString(out, operation);
            Varints.put(out, step);
        }

        public static Key read(ByteBuffer in) {
            return new Key(Varints.getString(in), Varints.getInt(in));
        }

        @Override
        public int compareTo(Key other) {
            int order = operation.compareTo(other.operation);
            return order != 0 ? order : Integer.compare(step, other.step);
        }
    }

    public PreparedStep {
        arguments = Collections.unmodifiableMap(new TreeMap<>(arguments));
    }

    /** The {@link RecordType#STEP_PREPARED} record. */
    public ByteBuffer prepared() {
        ByteBuffer out = DecidedOperation.begin(
                RecordType.STEP_PREPARED,
                key.operation.length()
                        + queuePartition.name().length()
                        + verb.length()
                        + SettingsText.characters(arguments));
        key.put(out);
        Varints.put(out, home);
        NameFields.put(out, queuePartition);
        Varints.put(out, destinationId);
        Varints.putString(out, verb);
        SettingsText.put(out, arguments);
        return out.flip();
    }

    /** Reads the body of {@link #prepared}. */
    public static PreparedStep read(ByteBuffer in) {
        return new PreparedStep(
                Key.read(in),
                Varints.getInt(in),
                NameFields.get(in),
                Varints.getInt(in),
                Varints.getString(in),
                SettingsText.get(in));
    }

    /** Whether the step deletes or creates the queue or stream partition, which blocks all use of it. */
    public boolean blocksQueuePartition() {
        return is(AdminVerb.QUEUE_DELETE) || is(AdminVerb.TOPIC_DELETE) || is(AdminVerb.QUEUE_CREATE);
    }

    /** Whether the step blocks new consumers of a subscription. */
    public boolean blocksConsumer(SubscriptionSpec subscription) {
        if (is(AdminVerb.SUBSCRIPTION_DELETE) || is(AdminVerb.SUBSCRIPTION_REWIND)) {
            return subscription.kind().isDurable()
                    && subscription.name().equals(arguments.get(AdminArgument.SUBSCRIPTION.key()))
                    && subscription.clientId().equals(arguments.getOrDefault(AdminArgument.CLIENT_ID.key(), ""));
        }
        return blocksQueuePartition() || is(AdminVerb.QUEUE_REWIND);
    }

    private boolean is(AdminVerb other) {
        return verb.equals(other.key());
    }
}
