package io.corduroy.interop;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;

/** Finds loopback ports below the ephemeral range, where no outgoing connection takes them during a restart. */
public final class Ports {
    private static int next = 12_000 + (int) (ProcessHandle.current().pid() % 200) * 100;

    private Ports() {}

    /** Returns a free port whose successor is free too. */
    public static synchronized int freePair() throws IOException {
        do {
            next += 2;
        } while (!isFree(next) || !isFree(next + 1));
        return next;
    }

    private static boolean isFree(int port) throws IOException {
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (BindException e) {
            return false;
        }
    }
}
