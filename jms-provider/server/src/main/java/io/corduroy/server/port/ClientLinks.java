package io.corduroy.server.port;

import io.corduroy.protocol.frame.Heartbeat;
import io.corduroy.protocol.value.AccessTokens;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.config.OAuthSettings;
import io.corduroy.server.config.Settings;
import io.corduroy.transport.LinkOptions;

/** Translates the section {@code listen} into the options of client links. */
public final class ClientLinks {

    private static final int HEARTBEAT_IN_CLUSTER_MS = 1_000;
    private static final int HANDSHAKE_FRAME_BYTES = 16 * 1024;

    private ClientLinks() {}

    /**
     * The default is shorter in a cluster, so that clients fail over quickly. Clients adopt the interval, so it also
     * has to fit the idle timeout.
     */
    public static int heartbeatMs(NodeConfig config) {
        long wantedMs = config.isStandalone() || config.isSet(Settings.LISTEN_HEARTBEAT)
                ? config.get(Settings.LISTEN_HEARTBEAT)
                : HEARTBEAT_IN_CLUSTER_MS;
        return Math.toIntExact(Math.min(wantedMs, config.get(Settings.LISTEN_IDLE_TIMEOUT) / Heartbeat.MISSED_AT_MOST));
    }

    public static LinkOptions options(NodeConfig config) {
        int high = Math.toIntExact(config.get(Settings.LISTEN_WRITE_BUFFER));
        int helloBytes = HANDSHAKE_FRAME_BYTES + (OAuthSettings.isEnabled(config) ? AccessTokens.MAX_BYTES : 0);
        LinkOptions options = LinkOptions.defaults()
                .withHandshake(Math.toIntExact(config.get(Settings.LISTEN_HANDSHAKE_TIMEOUT)), helloBytes)
                .withIdle(Math.toIntExact(config.get(Settings.LISTEN_IDLE_TIMEOUT)), heartbeatMs(config))
                .withWaterMarks(high / 4, high);
        return config.get(Settings.TLS_ENABLED) ? options.withTls(TlsSettings.of(config)) : options;
    }
}
