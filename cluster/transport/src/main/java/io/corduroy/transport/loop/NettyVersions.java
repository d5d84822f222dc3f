package io.corduroy.transport.loop;

import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelHandler;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.SslProvider;
import io.netty.util.AttributeKey;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;

/** Explains a mix of Netty 4.1 and 4.2, which Maven can produce and which otherwise shows only as a linkage error. */
final class NettyVersions {
    private static final AtomicBoolean CHECKED = new AtomicBoolean();

    private NettyVersions() {}

    /** Only warns, because some mixes work. */
    static void warnOnceIfMixed() {
        if (CHECKED.getAndSet(true)) {
            return;
        }
        Map<String, String> versions = new TreeMap<>();
        for (Class<?> type : List.of(
                AttributeKey.class,
                ByteBufAllocator.class,
                ChannelHandler.class,
                DecoderException.class,
                SslProvider.class)) {
            versions.put(type.getPackageName(), String.valueOf(type.getPackage().getImplementationVersion()));
        }
        if (versions.values().stream().anyMatch(version -> version.startsWith("4.1."))
                && versions.values().stream().anyMatch(version -> version.startsWith("4.2."))) {
            Log.of(NettyVersions.class)
                    .warn(
                            "the class path mixes Netty 4.1 and 4.2, which can break connections and TLS: {};"
                                    + " import io.netty:netty-bom, or use corduroy-client-shaded",
                            versions);
        }
    }
}
