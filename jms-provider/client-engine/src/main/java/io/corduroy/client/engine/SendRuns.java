package io.corduroy.client.engine;

import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ClientFrame.Send;
import io.corduroy.protocol.frame.ClientFrame.SendRun;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ObjIntConsumer;

/** Joins the consecutive small sends of a turn into {@link SendRun}s. Frames keep their order. */
public final class SendRuns {
    /** The frame of a larger message costs little beside its bytes. */
    private static final int MAX_MESSAGE_BYTES = 4 << 10;

    private static final int MAX_RUN_BYTES = 32 << 10;

    private final ObjIntConsumer<ClientFrame> out;
    private List<Send> open = new ArrayList<>();
    private int openLink;
    private int openBytes;

    /** @param out takes a frame and the number of its link */
    public SendRuns(ObjIntConsumer<ClientFrame> out) {
        this.out = out;
    }

    /**
     * Passes a frame on, or keeps it until {@link #flush}.
     *
     * @param acceptsRuns whether the link's peer knows the frame
     */
    public void send(int link, ClientFrame frame, boolean acceptsRuns) {
        if (!acceptsRuns || !(frame instanceof Send send) || send.message().remaining() > MAX_MESSAGE_BYTES) {
            flush();
            out.accept(frame, link);
            return;
        }
        if (!open.isEmpty() && (link != openLink || !SendRun.continues(open.get(open.size() - 1), send))) {
            flush();
        }
        open.add(send);
        openLink = link;
        openBytes += send.message().remaining();
        if (open.size() == SendRun.MAX_SENDS || openBytes >= MAX_RUN_BYTES) {
            flush();
        }
    }

    /** Call at the end of a turn, and before a link is closed. */
    public void flush() {
        openBytes = 0;
        if (open.size() == 1) {
            out.accept(open.remove(0), openLink);
        } else if (!open.isEmpty()) {
            SendRun run = new SendRun(open);
            open = new ArrayList<>();
            out.accept(run, openLink);
        }
    }
}
