package io.corduroy.server.admin;

import io.corduroy.protocol.frame.Frame;

/** One direction of an internal client's connection. Frames arrive in order or the channel closes. */
interface Channel {
    void send(Frame frame);

    void close(String reason);
}
