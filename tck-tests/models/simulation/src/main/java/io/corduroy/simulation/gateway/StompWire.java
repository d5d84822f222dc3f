package io.corduroy.simulation.gateway;

import io.corduroy.stomp.StompListener;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** STOMP 1.2, with individual or automatic acknowledgment. */
class StompWire extends Wire<ByteBuffer> {
    static final String CONNECT = "CONNECT\naccept-version:1.2";

    private final StringBuilder input = new StringBuilder();

    StompWire(OverloadWorkload run, String name) {
        super(run, name);
    }

    static StompWire sender(OverloadWorkload run, int number) {
        StompWire wire = new StompWire(run, "sender-" + number);
        wire.writeFrame(CONNECT, "");
        return wire;
    }

    /** A large body is stored in chunks, but a large header is not. */
    void send(String queue, int job, int bytes, boolean inHeader) {
        String padding = "x".repeat(bytes);
        writeFrame(
                "SEND\npersistent:true\ndestination:/queue/" + queue + (inHeader ? "\npadding:" + padding : ""),
                "job " + job + " " + (inHeader ? "" : padding));
    }

    void writeFrame(String head, String body) {
        write(StandardCharsets.ISO_8859_1.encode(head + "\n\n" + body + "\0"));
    }

    @Override
    SimulatedSocket<ByteBuffer> connect() {
        return run.process.accept(this, new StompListener());
    }

    @Override
    void consume(String queue) {
        writeFrame(CONNECT, "");
        writeFrame(
                String.join(
                        "\n",
                        "SUBSCRIBE",
                        "id:1",
                        "destination:/queue/" + queue,
                        "prefetch-count:" + worker().prefetch,
                        "ack:" + (worker().acknowledges ? "client-individual" : "auto")),
                "");
    }

    @Override
    public int sizeOf(ByteBuffer bytes) {
        return bytes.remaining();
    }

    @Override
    Runnable decode(ByteBuffer bytes) {
        if (input.append(StandardCharsets.ISO_8859_1.decode(bytes.duplicate())).indexOf("\0") < 0) {
            return NOTHING;
        }
        String frame = input.toString();
        input.setLength(0);
        if (!frame.startsWith("MESSAGE")) {
            run.require(!frame.startsWith("ERROR"), name + " got " + frame);
            return NOTHING;
        }
        Optional<String> ack =
                frame.lines().filter(line -> line.startsWith("ack:")).findFirst();
        return worker().onWritten(
                        OverloadWorkload.jobIn(frame),
                        frame.contains("\nredelivered:true"),
                        () -> ack.ifPresent(line -> writeFrame("ACK\n" + line.replaceFirst("ack", "id"), "")));
    }
}
