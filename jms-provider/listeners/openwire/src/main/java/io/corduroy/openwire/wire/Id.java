package io.corduroy.openwire.wire;

import java.util.Arrays;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** An identifier that a client chose. It proves no ownership: look it up within its connection only. */
public sealed interface Id {
    /** Stays the same when a failover client reconnects. */
    record ConnectionId(String value) implements Id {
        /** Room for a host name and some numbers. Each session, producer and consumer keeps a copy. */
        public static final int MAX_CHARS = 512;
    }

    /** Session -1 exists without being opened; it has the advisory consumer and connection consumers. */
    record SessionId(String connectionId, long value) implements Id {}

    /** A consumer or browser. */
    record ConsumerId(String connectionId, long sessionId, long value) implements Id {}

    /** A producer. */
    record ProducerId(String connectionId, long sessionId, long value) implements Id {}

    /**
     * Clients compare these by producer and producer sequence alone.
     *
     * @param textView replaces the JMSMessageID that the producer and its sequence would give
     * @param brokerSequenceId chosen for a dispatch; acknowledgments repeat it
     */
    record MessageId(@Nullable String textView, ProducerId producerId, long producerSequenceId, long brokerSequenceId)
            implements Id {
        /** JMSMessageID. */
        public String text() {
            if (textView == null) {
                return producerKey();
            }
            return textView.startsWith("ID:") ? textView : "ID:" + textView;
        }

        /** The producer and its sequence as text. */
        public String producerKey() {
            return producerId.connectionId()
                    + ':'
                    + producerId.sessionId()
                    + ':'
                    + producerId.value()
                    + ':'
                    + producerSequenceId;
        }
    }

    /** A local transaction or an XA branch. */
    sealed interface TransactionId extends Id {}

    /** Numbered within its connection. */
    record LocalTransactionId(long value) implements TransactionId {}

    /** Compared by content. The arrays must not be changed. */
    @SuppressWarnings("ArrayRecordComponent") // equals and hashCode read the contents
    record XaTransactionId(int formatId, byte[] globalTransactionId, byte[] branchQualifier) implements TransactionId {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof XaTransactionId id
                    && formatId == id.formatId
                    && Arrays.equals(globalTransactionId, id.globalTransactionId)
                    && Arrays.equals(branchQualifier, id.branchQualifier);
        }

        @Override
        public int hashCode() {
            return 31 * Arrays.hashCode(globalTransactionId) + Arrays.hashCode(branchQualifier);
        }

        @Override
        public String toString() {
            return formatId + ":" + HexFormat.of().formatHex(globalTransactionId) + ":"
                    + HexFormat.of().formatHex(branchQualifier);
        }
    }
}
