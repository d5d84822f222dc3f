package io.corduroy.protocol.codec;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.BranchId;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.transport.codec.MalformedFrameException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The encodings that a field of a {@link FrameLayout} can have. The package documentation gives their bytes. */
enum FieldType {
    // The default encoding of each Java type. Numbers must not be negative.
    INT(int.class),
    LONG(long.class),
    BOOLEAN(boolean.class),
    TEXT(String.class),
    PAYLOAD(ByteBuffer.class),
    ARGUMENTS(Map.class),
    ERROR_CODE(ErrorCode.class),
    ORDINAL(Enum.class),
    INSTANCE(ClientInstanceId.class),
    DESTINATION(DestinationName.class),
    SUBSCRIPTION(SubscriptionSpec.class),
    BRANCH(BranchId.class),
    IMAGE(MetadataImage.class),

    // A layout must choose these by name.
    SIGNED,
    LANE,
    /** A text with the lower limit {@link Limits#NAME_BYTES}. */
    NAME,
    /** A text that the writer truncates, so that a long error text cannot close the link. */
    ERROR_TEXT,
    RANGES,
    PARTITIONS,
    DESTINATION_IDS,
    BRANCHES,
    ROWS;

    private final @Nullable Class<?> javaType;

    FieldType() {
        this(null);
    }

    FieldType(@Nullable Class<?> javaType) {
        this.javaType = javaType;
    }

    /** The default encoding of a Java type; null if it has none, such as {@code List}. */
    static @Nullable FieldType defaultFor(Class<?> javaType) {
        for (FieldType type : values()) {
            if (type.javaType != null && type.javaType.isAssignableFrom(javaType)) {
                return type;
            }
        }
        return null;
    }

    Object read(FieldReader in, String field, Class<?> declaredType) throws MalformedFrameException {
        return switch (this) {
            case INT -> in.number(field);
            case LONG -> in.longNumber(field);
            case BOOLEAN -> in.bool(field);
            case TEXT, ERROR_TEXT -> in.string(field, Limits.TEXT_BYTES);
            case PAYLOAD -> in.payload();
            case ARGUMENTS -> in.arguments();
            case ERROR_CODE -> ErrorCode.of(in.number(field));
            case ORDINAL -> in.ordinal(field, declaredType.getEnumConstants());
            case INSTANCE -> new ClientInstanceId(in.bits(field), in.bits(field));
            case DESTINATION -> in.destination();
            case SUBSCRIPTION -> in.subscription();
            case BRANCH -> in.branch();
            case IMAGE -> in.withHashModulus(in.image());
            case RANGES -> in.ranges();
            case SIGNED -> in.signed(field);
            case LANE -> in.number(field, LaneRange.LANES - 1);
            case NAME -> in.string(field, Limits.NAME_BYTES);
            case PARTITIONS -> in.numbers(field, Limits.PARTITIONS);
            case DESTINATION_IDS -> in.numbers(field, ServerFrame.ForgetDestinations.MAX_IDS);
            case BRANCHES -> in.branches();
            case ROWS -> in.rows();
        };
    }

    @SuppressWarnings("unchecked") // the golden test writes every field of every frame
    FieldWriter write(FieldWriter out, String field, Object value) {
        return switch (this) {
            case INT, LONG, LANE -> out.number(field, ((Number) value).longValue());
            case BOOLEAN -> out.bool((Boolean) value);
            case TEXT -> out.string(field, (String) value, Limits.TEXT_BYTES);
            case PAYLOAD -> out.payload((ByteBuffer) value);
            case ARGUMENTS -> out.arguments((Map<String, String>) value);
            case ERROR_CODE -> out.number(field, ((ErrorCode) value).number());
            case ORDINAL -> out.ordinal((Enum<?>) value);
            case INSTANCE -> out.instance((ClientInstanceId) value);
            case DESTINATION -> out.destination((DestinationName) value);
            case SUBSCRIPTION -> out.subscription((SubscriptionSpec) value);
            case BRANCH -> out.branch((BranchId) value);
            case IMAGE -> out.image((MetadataImage) value).hashModulus((MetadataImage) value);
            case RANGES -> out.ranges((List<LaneRange>) value);
            case SIGNED -> out.signed((Long) value);
            case NAME -> out.string(field, (String) value, Limits.NAME_BYTES);
            case ERROR_TEXT -> out.errorText(field, (String) value);
            case PARTITIONS, DESTINATION_IDS -> out.numbers(field, (List<Integer>) value);
            case BRANCHES -> out.branches((List<ServerFrame.BranchEntry>) value);
            case ROWS -> out.rows((List<Map<String, String>>) value);
        };
    }
}
