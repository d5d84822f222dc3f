package io.corduroy.broker.send;

import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.destination.DestinationDeleter;
import io.corduroy.broker.destination.ExceededLimit;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.journal.PartitionContext;
import io.corduroy.broker.port.LogKind;
import io.corduroy.broker.port.PartitionSettings;
import io.corduroy.broker.state.OperationState;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.protocol.value.ErrorCode;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The checks that a send and a batch for a stream have in common, in their order: deletion, rights, size and key, and then disk,
 * limits and memory. Between the two halves, a send is checked for being a duplicate.
 */
final class SendChecks {
    static final SendRefusal DISK_FULL = new SendRefusal(
            ErrorCode.RESOURCE_EXHAUSTED,
            "the disk of the broker is full: consume messages, free space, or add a disk (without a data directory, raise"
                    + " node.memory); consumers are not affected. If it has space, the server's log names another I/O error");

    private final PartitionSettings config;
    private final PartitionState state;
    private final Journal journal;
    private final DestinationDeleter deletions;

    /** The messages of a send or a batch. */
    interface Offer {
        /** What is wrong with it, by the rules of its own kind. */
        @Nullable
        SendRefusal problem();

        int longestBytes();

        /** Whether it comes from another partition's outbox. */
        boolean isFromOutbox();

        /** The refusal for a destination that needs keys; null if every message has one. */
        @Nullable
        SendRefusal missingKey();
    }

    SendChecks(PartitionContext context, DestinationDeleter deletions) {
        this.config = context.config();
        this.state = context.state();
        this.journal = context.journal();
        this.deletions = deletions;
    }

    static SendRefusal unknown(int destination) {
        return new SendRefusal(
                ErrorCode.DESTINATION_UNKNOWN, "destination " + destination + " does not exist or was deleted");
    }

    /** Why a destination does not take an offer, however much room it has; null if it does. */
    @Nullable
    SendRefusal refusal(AttachedClient client, Destination destination, Offer offer) {
        if (state.operations().blocks(destination.name())) {
            return new SendRefusal(ErrorCode.RESOURCE_EXHAUSTED, destination.name() + OperationState.BLOCKED);
        }
        if (!deletions.admit(destination)) {
            return unknown(destination.id());
        }
        Optional<String> denial = client.access.sendDenial(state, destination, journal.nowMs());
        if (denial.isPresent()) {
            return new SendRefusal(ErrorCode.NOT_AUTHORIZED, denial.get());
        }
        return refusalOf(offer, destination);
    }

    /** The part of {@link #refusal} that depends on the offer. */
    @Nullable
    SendRefusal refusalOf(Offer offer, Destination destination) {
        SendRefusal problem = offer.problem();
        if (problem != null) {
            return problem;
        }
        // A forwarded message has grown by its origin; rejecting it would block its outbox for good.
        long longest = offer.isFromOutbox()
                ? Math.max(config.maxMessageBytes(), journal.maxRecordBytes() - PartitionSettings.RECORD_HEAD_BYTES)
                : Math.min(config.maxMessageBytes(), config.maxBodyBytes());
        if (offer.longestBytes() > longest) {
            return new SendRefusal(
                    ErrorCode.MESSAGE_TOO_LARGE,
                    "the message has " + offer.longestBytes() + " bytes, the limit is " + longest);
        }
        return destination.settings().compacts() ? offer.missingKey() : null;
    }

    /**
     * Why there is no room; null if there is.
     *
     * @param overflow the limit that is reached, if any
     * @param memory charges the memory limits, or says which is reached
     */
    @Nullable
    SendRefusal noRoom(LogKind log, @Nullable ExceededLimit overflow, Supplier<@Nullable String> memory) {
        if (journal.isFull(log)) {
            return DISK_FULL;
        }
        String text = overflow == null ? memory.get() : overflow.text();
        return text == null ? null : new SendRefusal(ErrorCode.RESOURCE_EXHAUSTED, text);
    }
}
