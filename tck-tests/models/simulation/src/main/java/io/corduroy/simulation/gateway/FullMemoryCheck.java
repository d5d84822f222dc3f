package io.corduroy.simulation.gateway;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;

/** Consumers and browsers of another node's queue arrive while others hold all the memory for unsent data. */
record FullMemoryCheck(OverloadWorkload run) {
    private static final String DESTINATION = "\ndestination:/queue/mixed";
    private static final int LARGE_MESSAGES = 5;
    private static final int BROWSERS = 10;

    void check() {
        StompWire sender = StompWire.sender(run, OverloadWorkload.SENDERS);
        IntStream.range(0, LARGE_MESSAGES)
                .forEach(job -> sender.send("mixed", job, OverloadWorkload.LARGE_BYTES, true));
        pass(1);
        checkBrowsersWait();
        checkSmallMessagePasses(sender);
        sender.reset();
    }

    private void checkBrowsersWait() {
        List<Reader> browsers = IntStream.range(0, BROWSERS)
                .mapToObj(number -> new Reader(run, "browser-" + number))
                .toList();
        withoutMemory(() -> {
            for (Reader browser : browsers) {
                browser.setReading(false);
                browser.open("browser:true");
            }
            pass(2);
            run.require(
                    run.process.buffers().usedBytes() < run.process.heapBytes() / 3 + OverloadWorkload.LARGE_BYTES,
                    "browsers get messages without room");
        });
        pass(1);
        browsers.forEach(browser -> browser.setReading(true));
        pass(10);
        for (Reader browser : browsers) {
            run.require(browser.count == LARGE_MESSAGES, browser.name + " misses messages");
            browser.reset();
        }
    }

    private void checkSmallMessagePasses(StompWire sender) {
        Reader worker = new Reader(run, "late worker");
        withoutMemory(() -> {
            worker.open("ack:auto");
            pass(1);
            sender.writeFrame("SEND\npriority:9" + DESTINATION, "job 0 ");
            pass(10);
            run.require(worker.count == 1, "a small message waits for the room that a larger one lacked");
        });
        pass(2);
        run.require(worker.count == 1 + LARGE_MESSAGES, "large messages wait although there is room");
        worker.reset();
    }

    private void withoutMemory(Runnable action) {
        long bytes = run.process.heapBytes() / 3 + 1;
        run.process.buffers().chargeOutput(bytes);
        action.run();
        run.process.buffers().chargeOutput(-bytes);
    }

    private void pass(int seconds) {
        run.world.run(run.world.nowUs() + seconds * OverloadWorkload.SECOND_US);
    }

    /** Counts the jobs that it reads. */
    private static final class Reader extends StompWire {
        int count;

        Reader(OverloadWorkload run, String name) {
            super(run, name);
        }

        void open(String header) {
            writeFrame(CONNECT, "");
            writeFrame("SUBSCRIBE\nid:1\n" + header + DESTINATION, "");
        }

        @Override
        Runnable decode(ByteBuffer bytes) {
            String text = StandardCharsets.ISO_8859_1.decode(bytes.duplicate()).toString();
            return text.contains("job ") ? () -> count++ : NOTHING;
        }
    }
}
