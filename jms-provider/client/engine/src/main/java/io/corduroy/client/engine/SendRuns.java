package io.corduroy.client.engine;

import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ClientFrame.Send;
import io.corduroy.protocol.frame.ClientFrame.SendRun;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ObjIntConsumer;

/** Joins the consecutive small sends of a turn into {@link SendRun}s. Frames keep their order. */
public final class SendRuns {
    private final EngineTuning tuning;
    private final ObjIntConsumer<ClientFrame> out;
    private List<Send> open = new ArrayList<>();
    private int openLink;
    private int openBytes;

    /** @param out takes a frame and the number of its link */
    public SendRuns(ObjIntConsumer<ClientFrame> out, EngineTuning tuning) {
        this.out = out;
        this.tuning = tuning;
    }

    /**
     * Passes a frame on, or keeps it until {@link #flush}.
     *
     * @param acceptsRuns whether runs are worth it on this link
     */
    public void send(int link, ClientFrame frame, boolean acceptsRuns) {
        if (!acceptsRuns || !(frame instanceof Send send) || send.message().remaining() > tuning.maxJoinedBytes()) {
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
        if (open.size() == SendRun.MAX_SENDS || openBytes >= tuning.runBytes()) {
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
