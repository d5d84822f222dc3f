package io.corduroy.server.mirror;

import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.transport.loop.Loops;
import io.corduroy.transport.loop.SharedThread;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps trying to fence a promoted server's former source, for as long as {@link StoredSource#TO_FENCE} exists. Each address has
 * a thread, so that a silent one delays no other.
 */
public final class SourceFencer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SourceFencer.class);
    private static final long RETRY_MS = 1_000;

    /** For an address that leads elsewhere, whose server logs each login. */
    private static final long RETRY_ELSEWHERE_MS = 5_000;

    private final MirrorSource source;
    private final Path file;
    private final Supplier<MetadataImage> own;
    private final Loops loops = Loops.start("corduroy-fence", 1);
    private final List<Thread> threads;

    /**
     * Starts the attempts.
     *
     * @param own the promoted server's image
     */
    public SourceFencer(MirrorSource source, Path file, Supplier<MetadataImage> own) {
        this.source = source;
        this.file = file;
        this.own = own;
        threads = source.addresses().stream()
                .map(address -> SharedThread.of(() -> run(address), "corduroy-fence-" + address))
                .toList();
        threads.forEach(Thread::start);
    }

    private void run(String address) {
        String reported = "";
        try {
            while (Files.exists(file)) {
                String problem = "the server there does not have an older history of this site's logs";
                long pauseMs = RETRY_ELSEWHERE_MS;
                try {
                    if (fence(address)) {
                        return;
                    }
                } catch (IOException | Error e) {
                    problem = String.valueOf(e.getMessage());
                    pauseMs = e instanceof SourceRefusedException refusal
                                    && refusal.code() == ErrorCode.AUTHENTICATION_FAILED
                            ? MirrorRunner.RECONNECT_AFTER_DENIAL_MS
                            : RETRY_MS;
                }
                if (!problem.equals(reported)) {
                    reported = problem;
                    LOG.warn(
                            "the former source is not fenced yet; retrying until it is or {} is deleted: address={} reason={}",
                            file,
                            address,
                            problem);
                }
                Thread.sleep(pauseMs);
            }
        } catch (InterruptedException | RejectedExecutionException e) {
            LOG.debug("the server is closing", e);
        }
    }

    /** By now the address may lead to this server, to the site after a fail-back, or to an unrelated one. */
    private boolean fence(String address) throws IOException, InterruptedException {
        try (FenceRequests node = new FenceRequests(source, address, loops.next())) {
            MetadataImage found = node.awaitLogin();
            if (!own.get().supersedes(found)) {
                return false;
            }
            node.raise();
        }
        if (Files.deleteIfExists(file)) {
            LOG.info("the former source is fenced: address={}", address);
        }
        return true;
    }

    @Override
    public void close() {
        threads.forEach(Thread::interrupt);
        loops.close();
    }
}
