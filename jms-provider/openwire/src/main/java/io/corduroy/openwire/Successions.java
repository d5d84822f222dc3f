package io.corduroy.openwire;

import io.corduroy.openwire.wire.Command;
import io.corduroy.transport.Link;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/** Lets a client that reconnects replace its stale connection, if it shows the same credentials. Any thread. */
final class Successions {
    private final ConcurrentMap<String, OpenWireSocket> current = new ConcurrentHashMap<>();

    /** A digest, so that the password is not kept. */
    static String keyOf(Command.ConnectionInfo info, Link<?> link) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            String subject = link.peerCertificate()
                    .map(each -> each.getSubjectX500Principal().getName())
                    .orElse("");
            for (String part : List.of(
                    info.connectionId().value(),
                    String.valueOf(info.userName()),
                    String.valueOf(info.password()),
                    subject)) {
                digest.update((part.length() + ":" + part).getBytes(StandardCharsets.UTF_8));
            }
            return HexFormat.of().formatHex(digest.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    /** Runs the action, on any thread, once the predecessor has ended. */
    void enter(String key, OpenWireSocket socket, Runnable action) {
        OpenWireSocket stale = current.put(key, socket);
        if (stale == null || stale == socket) {
            action.run();
        } else {
            stale.evict(action);
        }
    }

    void leave(String key, OpenWireSocket socket) {
        current.remove(key, socket);
    }
}
