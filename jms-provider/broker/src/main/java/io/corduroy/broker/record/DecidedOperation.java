package io.corduroy.broker.record;

import io.corduroy.protocol.operation.OperationPlan;
import java.nio.ByteBuffer;

/**
 * An administrative operation that its home partition has decided to run. Records and checkpoint items have the same
 * body.
 *
 * @param lock serializes operations on the same destination; may be empty
 */
public record DecidedOperation(String id, String lock, OperationPlan plan) {

    /** The {@link RecordType#OPERATION_DECIDED} record. */
    public ByteBuffer decided() {
        String text = plan.text();
        ByteBuffer out = begin(RecordType.OPERATION_DECIDED, id.length() + lock.length() + text.length());
        Varints.putString(out, id);
        Varints.putString(out, lock);
        Varints.putString(out, text);
        return out.flip();
    }

    /** The {@link RecordType#OPERATION_ENDED} record. */
    public static ByteBuffer ended(String id) {
        ByteBuffer out = begin(RecordType.OPERATION_ENDED, id.length());
        Varints.putString(out, id);
        return out.flip();
    }

    /** A record without an effect. Once it is applied, its writer knows that it was still the leader. */
    public static ByteBuffer leadershipProof() {
        return ended("");
    }

    /** Reads the body of {@link #decided}. */
    public static DecidedOperation read(ByteBuffer in) {
        try {
            return new DecidedOperation(
                    Varints.getString(in), Varints.getString(in), OperationPlan.parse(Varints.getString(in)));
        } catch (NumberFormatException e) {
            throw new MalformedRecordException("an invalid operation plan: " + e.getMessage());
        }
    }

    static ByteBuffer begin(int type, int characters) {
        return ByteBuffer.allocate(128 + 3 * characters).put((byte) type);
    }
}
