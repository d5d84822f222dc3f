package io.corduroy.transport;

import io.netty.util.internal.PlatformDependent;

/** What Netty reads once, when the first of its classes is loaded. */
final class NettyStart {

    private static final String RECORDER_EVENTS = "io.netty.jfr.enabled";

    private NettyStart() {}

    /**
     * Starts Netty without its events for Flight Recorder, unless somebody sets their property: it would set up the whole recorder for its first buffer, which
     * takes a third of a second of the first message. Leaves no property behind, and changes nothing where Netty runs already.
     */
    static void withoutRecorder() {
        if (System.getProperty(RECORDER_EVENTS) != null) {
            return;
        }
        System.setProperty(RECORDER_EVENTS, "false");
        try {
            PlatformDependent.isWindows(); // initializes the class, which reads the property
        } finally {
            System.clearProperty(RECORDER_EVENTS);
        }
    }
}
