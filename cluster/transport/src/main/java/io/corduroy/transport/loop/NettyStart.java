package io.corduroy.transport.loop;

import io.netty.util.internal.PlatformDependent;

/** What Netty reads once, when the first of its classes is loaded. */
final class NettyStart {

    private static final String RECORDER_EVENTS = "io.netty.jfr.enabled";

    private NettyStart() {}

    /**
     * Initializes Netty with Flight Recorder events off, unless their property is set: setting up the recorder would
     * delay the first message by a third of a second. Leaves no property behind; no effect if Netty is already loaded.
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
