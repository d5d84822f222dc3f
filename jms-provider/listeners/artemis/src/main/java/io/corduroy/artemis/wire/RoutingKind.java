package io.corduroy.artemis.wire;

import org.jspecify.annotations.Nullable;

/** Whether an address is used as a queue or as a topic. */
public enum RoutingKind {
    MULTICAST,
    ANYCAST,
    /** Only programs on the Core API leave it open. */
    UNSTATED;

    /** Reads its code, which is also the value of a message's property. */
    public static RoutingKind of(@Nullable Object code) {
        return !(code instanceof Byte number) || number < 0 || number > 1
                ? UNSTATED
                : number == 0 ? MULTICAST : ANYCAST;
    }

    /** The reverse of {@link #of}. */
    public byte code() {
        return switch (this) {
            case MULTICAST -> 0;
            case ANYCAST -> 1;
            case UNSTATED -> -1;
        };
    }
}
