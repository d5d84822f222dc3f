package io.corduroy.server.listener;

import io.corduroy.protocol.frame.Frame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.server.link.AuthenticatingLink;
import io.corduroy.server.login.Authentication;
import io.corduroy.server.partition.LoopTasks;
import io.corduroy.transport.Link;
import io.corduroy.transport.loop.Loop;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * The link that the native connection handler sees in place of a connection of another protocol. It has that connection's
 * loop, address and certificate. Frames for the session are always queued, so that no callback runs inside a partition.
 */
final class BridgeLink implements Link<Frame>, AuthenticatingLink {

    private final Link<?> socket;
    private final NativeSession session;
    private Optional<CompletionStage<Authentication>> authentication = Optional.empty();

    volatile String clientName = "";

    BridgeLink(Link<?> socket, NativeSession session) {
        this.socket = socket;
        this.session = session;
    }

    void authenticateWith(CompletionStage<Authentication> result) {
        authentication = Optional.of(result);
    }

    @Override
    public Optional<CompletionStage<Authentication>> authentication() {
        return authentication;
    }

    @Override
    public String protocol() {
        return "kafka";
    }

    @Override
    public String clientName() {
        return clientName;
    }

    @Override
    public Loop loop() {
        return socket.loop();
    }

    @Override
    public String peer() {
        return socket.peer();
    }

    @Override
    public Optional<X509Certificate> peerCertificate() {
        return socket.peerCertificate();
    }

    @Override
    public boolean isOpen() {
        return socket.isOpen();
    }

    @Override
    public void send(Frame frame) {
        if (frame instanceof ServerFrame response) {
            LoopTasks.queue(loop(), () -> session.onFrame(response));
        }
    }

    /** A session gets only responses, so the listener applies back-pressure by making no more requests. */
    @Override
    public boolean isWritable() {
        return true;
    }

    @Override
    public void pauseReading() {
        session.setPaused(true);
    }

    @Override
    public void resumeReading() {
        session.setPaused(false);
        LoopTasks.queue(loop(), session::flush);
    }

    @Override
    public void raiseFrameLimit() {
        socket.raiseFrameLimit();
    }

    @Override
    public void setReadIdle(int silenceMs) {
        socket.setReadIdle(silenceMs);
    }

    @Override
    public void close(String reason) {
        LoopTasks.queue(loop(), () -> session.end(ErrorCode.SHUTTING_DOWN, reason));
    }

    @Override
    public void closeAfter(Frame lastFrame, String reason) {
        send(lastFrame);
        close(reason);
    }
}
