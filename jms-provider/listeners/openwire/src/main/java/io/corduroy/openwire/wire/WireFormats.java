package io.corduroy.openwire.wire;

import io.corduroy.transport.codec.FrameOutput;
import io.corduroy.transport.codec.MalformedFrameException;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Encodes and decodes {@link Command.WireFormatInfo}: a magic number, the version and a map of options. */
final class WireFormats {
    private static final long MAGIC = 0x4163746976654d51L; // "ActiveMQ"
    private static final int MAX_OPTIONS = 64;
    private static final String INACTIVITY = "MaxInactivityDuration";
    private static final String INITIAL_DELAY = "MaxInactivityDurationInitalDelay"; // misspelled in the protocol
    private static final String FRAME_SIZE = "MaxFrameSize";
    private static final String CHECKS_FRAME_SIZE = "MaxFrameSizeEnabled";
    private static final String PROVIDER = "ProviderName";
    private static final String PROVIDER_VERSION = "ProviderVersion";

    /** Each is in effect only if both sides ask for it. */
    private static final List<String> DECLINED =
            List.of("TightEncodingEnabled", "CacheEnabled", "StackTraceEnabled", "SizePrefixDisabled");

    private WireFormats() {}

    static Command.WireFormatInfo read(WireInput in) throws MalformedFrameException {
        if (in.readLong() != MAGIC) {
            throw new MalformedFrameException("it lacks the magic number; this port serves only OpenWire clients");
        }
        int version = in.readInt();
        Map<String, @Nullable Object> options =
                in.readBoolean() ? Primitives.readMap(in.slice(in.readInt()), MAX_OPTIONS) : Map.of();
        return new Command.WireFormatInfo(
                version,
                number(options.get(INACTIVITY)),
                number(options.get(INITIAL_DELAY)),
                Boolean.FALSE.equals(options.get(CHECKS_FRAME_SIZE)) ? 0 : number(options.get(FRAME_SIZE)),
                text(options.get(PROVIDER)),
                text(options.get(PROVIDER_VERSION)));
    }

    static void write(Command.WireFormatInfo info, FrameOutput out) {
        Map<String, Object> options = new LinkedHashMap<>();
        DECLINED.forEach(option -> options.put(option, false));
        options.put("CacheSize", 0);
        options.put("TcpNoDelayEnabled", true);
        options.put(INACTIVITY, info.maxInactivityMs());
        options.put(INITIAL_DELAY, info.initialDelayMs());
        options.put(FRAME_SIZE, info.maxFrameBytes());
        options.put(PROVIDER, info.providerName());
        options.put(PROVIDER_VERSION, info.providerVersion());
        ByteBuffer encoded = Primitives.encodeMap(options, false);
        out.writeByte(TypeNumbers.WIRE_FORMAT_INFO);
        out.writeLong(MAGIC);
        out.writeInt(info.version());
        out.writeByte(1);
        out.writeInt(encoded.remaining());
        out.writePayload(encoded);
    }

    private static long number(@Nullable Object option) {
        return option instanceof Number number ? number.longValue() : 0;
    }

    private static String text(@Nullable Object option) {
        return option instanceof String text ? text : "";
    }
}
