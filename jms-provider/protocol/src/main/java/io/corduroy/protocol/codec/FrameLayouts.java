package io.corduroy.protocol.codec;

import static io.corduroy.protocol.codec.FieldType.DESTINATION_IDS;
import static io.corduroy.protocol.codec.FieldType.ERROR_TEXT;
import static io.corduroy.protocol.codec.FieldType.LANE;
import static io.corduroy.protocol.codec.FieldType.NAME;
import static io.corduroy.protocol.codec.FieldType.PARTITIONS;
import static io.corduroy.protocol.codec.FieldType.RANGES;
import static io.corduroy.protocol.codec.FieldType.SIGNED;

import io.corduroy.protocol.frame.FrameType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * Declares where a frame's encoding differs from the default that its record implies. Each layout is built on first
 * use, so a client does not pay at start-up for frames that it never sees.
 */
final class FrameLayouts {
    /** By type number. Threads that race build equal layouts. */
    private static final AtomicReferenceArray<FrameLayout> BUILT = new AtomicReferenceArray<>(FrameType.MAX_NUMBER + 1);

    private FrameLayouts() {}

    /** The layout of a frame type that {@link ProtocolCodec} does not encode by hand. */
    static FrameLayout of(FrameType type) {
        FrameLayout layout = BUILT.get(type.number());
        if (layout == null) {
            layout = build(type);
            BUILT.set(type.number(), layout);
        }
        return layout;
    }

    private static FrameLayout build(FrameType type) {
        FrameLayout layout = new FrameLayout(type.frameClass());
        return switch (type) {
            // From the client
            case HELLO -> layout.with("product", NAME).with("proof", NAME).optional("proof", "");
            case OPEN_DESTINATION ->
                layout.strictlyOptional("settings", Map.of()).strictlyOptional("patient", false);
            case OPEN_PRODUCER -> layout.strictlyOptional("previous", 0L);
            case OPEN_CONSUMER -> layout.with("held", RANGES).strictlyOptional("redelivery", Map.of());
            case PROCESSING -> layout.with("ranges", RANGES);
            case DRAIN -> layout.strictlyOptional("lentBytes", 0);
            case CLOSE_CONSUMER -> layout.with("kept", RANGES);
            case RELEASE ->
                layout.with("ranges", RANGES).optional("unsolicited", false).optional("dead", false);
            case FETCH_CHUNK -> layout.with("lane", LANE);
            case PREPARE -> layout.with("participants", PARTITIONS).optional("participants", List.of());
            case PREPARE_BRANCH ->
                layout.with("participants", PARTITIONS)
                        .optional("participants", List.of())
                        .optional("partial", false);
            case UNSUBSCRIBE -> layout.with("keptTopic", NAME).optional("keptTopic", "");
            case ADMIN -> layout.with("verb", NAME);
            case READ ->
                layout.with("offset", SIGNED)
                        .optional("uncommitted", false)
                        .notEncoded("inPlace", false)
                        .notEncoded("kafkaBatches", false)
                        .notEncoded("sink", Optional.empty());
            case FIND_OFFSET -> layout.with("timestampMs", SIGNED).optional("uncommitted", false);

            // From the server
            case REFUSED, FAILED, SEND_REJECTED, CONSUMER_CLOSED -> layout.with("text", ERROR_TEXT);
            case CLOCK -> layout.with("timeMs", SIGNED);
            case LOGIN_PROOF -> layout.with("proof", NAME);
            case DESTINATION_OPENED -> layout.strictlyOptional("settings", Map.of());
            case FORGET_DESTINATIONS -> layout.with("destinationIds", DESTINATION_IDS);
            case DRAINED -> layout.strictlyOptional("neededBytes", 0);
            case ROWS, MORE_ROWS -> layout.with("rows", FieldType.ROWS);
            case BRANCHES -> layout.with("branches", FieldType.BRANCHES);
            case APPENDED -> layout.with("baseOffset", SIGNED).notEncoded("appendTimeMs", -1L);
            case OFFSET_FOUND -> layout.with("offset", SIGNED).with("timestampMs", SIGNED);
            default -> layout;
        };
    }
}
