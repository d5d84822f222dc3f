package io.corduroy.server.lifecycle;

import io.corduroy.log.storage.Storage;
import io.corduroy.protocol.mirror.Fence;
import io.corduroy.protocol.mirror.MirrorRequest;
import io.corduroy.server.partition.MirrorGateway;
import io.corduroy.transport.loop.SharedThread;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The fence of a stopped directory. A replica's log cannot be changed offline, so a file makes the node refuse clients from its
 * start until the fence is in every log.
 */
public final class FenceMarker {
    private static final Logger LOG = LoggerFactory.getLogger(FenceMarker.class);
    public static final String FILE = "fence-pending";
    private static final String TEXT =
            "This site is fenced. The next start records that in its logs and deletes this file.\n";
    private static final long RETRY_MS = 250;

    private FenceMarker() {}

    public static void mark(Storage directory) throws IOException {
        directory.replace(FILE, ByteBuffer.wrap(TEXT.getBytes(StandardCharsets.US_ASCII)));
    }

    /** Call it before the node accepts clients. */
    public static void enforce(NodePartitions host, CloseableStack resources) throws IOException {
        if (host.storage.list().contains(FILE)) {
            LOG.warn("the directory has the file {}: this node refuses clients, and fences its site", FILE);
            host.router().fence().hold(true);
            Thread thread = SharedThread.of(() -> record(host), "corduroy-fence");
            resources.onClose("the pending fence", thread::interrupt);
            thread.start();
        }
    }

    private static void record(NodePartitions host) {
        MirrorGateway gateway = new MirrorGateway(
                host.router(), () -> ThreadLocalRandom.current().nextLong());
        try {
            while (!isRecorded(gateway)) {
                Thread.sleep(RETRY_MS);
            }
            host.storage.delete(FILE);
            host.storage.fsyncDirectory();
            gateway.fence().onNotice(host.runners().get(0).loop()); // lasts until those of the leaders arrive
            gateway.fence().hold(false);
        } catch (IOException e) {
            LOG.warn("cannot delete {}, so this node refuses clients until it is restarted without it", FILE, e);
        } catch (InterruptedException e) {
            LOG.debug("the node is closing", e);
        }
    }

    private static boolean isRecorded(MirrorGateway gateway) throws InterruptedException {
        long attempt = Fence.withoutMirror(ThreadLocalRandom.current().nextLong());
        boolean begun = false;
        try {
            gateway.execute(new MirrorRequest.BeginSwitch(attempt)).get();
            begun = true;
            gateway.execute(new MirrorRequest.DecideSwitch(attempt)).get();
            return true;
        } catch (ExecutionException | Error e) {
            LOG.debug("cannot record the fence", e);
            return !begun && e.getCause() instanceof MirrorGateway.FenceConflict; // it is final already
        }
    }
}
