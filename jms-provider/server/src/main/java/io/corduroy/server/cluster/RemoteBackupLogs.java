package io.corduroy.server.cluster;

import io.corduroy.log.CopiedFile;
import io.corduroy.protocol.mirror.Cut;
import io.corduroy.protocol.mirror.MirrorRequest;
import io.corduroy.server.partition.LogHolder;
import io.corduroy.server.partition.LoopTasks;
import io.corduroy.transport.loop.Loop;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/**
 * Remote access to the logs that leaders hold for a backup or a mirror: the client and the server side. Requests and responses are
 * peer notes; if one is lost, the request times out.
 *
 * <pre>
 * request    number:8  what:1  backup:8
 *              1 hold     count:4 { partition:4 }
 *              2 resume
 *              3 files    partition:4
 *              4 read     partition:4  file:4  offset:8  length:4
 *              5 release, which has no response
 *              6 hold for a mirror   count:4 { partition:4 }, then its request
 *              7 fetch    partition:4  position:8  length:4
 *              8 fence    partition:4  expected:8  next:8
 * response   number:8  refused:1, then the reason (UTF-8), or
 *              1 count:4 { partition:4  end:8 }      2 lasted:1
 *              3 count:4 { length:8  name: length:4 and bytes }      4, 7 bytes
 *              6 a cut      8 fence:8
 * </pre>
 *
 * <p>Thread-safe.
 */
final class RemoteBackupLogs {
    /** Note subjects. */
    static final int REQUEST = 8;

    static final int RESPONSE = 9;

    private static final int HOLD = 1;
    private static final int RESUME = 2;
    private static final int FILES = 3;
    private static final int READ = 4;
    private static final int RELEASE = 5;
    private static final int HOLD_FOR_MIRROR = 6;
    private static final int FETCH = 7;
    private static final int FENCE = 8;
    /** The size of the longest fixed-length request. */
    private static final int QUESTION_BYTES = 64;

    private static final int RESPONSE_TIMEOUT_MS = 5_000;

    private final LogHolder own;
    private final PeerTransport peers;
    private final Loop timers;
    private final AtomicLong questions = new AtomicLong();
    private final Map<Long, CompletableFuture<ByteBuffer>> pending = new ConcurrentHashMap<>();

    /**
     * @param own the logs that this node leads, served to the other nodes
     */
    RemoteBackupLogs(LogHolder own, PeerTransport peers, Loop timers) {
        this.timers = timers;
        this.own = own;
        this.peers = peers;
    }

    /** The logs that another node leads. */
    LogHolder of(int node) {
        return new RemoteNode(this, node);
    }

    // Client side

    /** A record, so that instances for the same node are equal. */
    private record RemoteNode(RemoteBackupLogs logs, int node) implements LogHolder {
        private <T> CompletableFuture<T> ask(ByteBuffer question, Function<ByteBuffer, T> response) {
            return logs.ask(node, question).thenApply(response);
        }

        private static ByteBuffer question(int what, long backup, int moreBytes) {
            return ByteBuffer.allocate(QUESTION_BYTES + moreBytes)
                    .position(8)
                    .put((byte) what)
                    .putLong(backup);
        }

        @Override
        public CompletableFuture<Map<Integer, Long>> hold(long backup, List<Integer> partitions) {
            ByteBuffer question = question(HOLD, backup, 4 * partitions.size()).putInt(partitions.size());
            partitions.forEach(question::putInt);
            return ask(question, in -> {
                Map<Integer, Long> ends = new TreeMap<>();
                for (int left = in.getInt(); left > 0; left--) {
                    ends.put(in.getInt(), in.getLong());
                }
                return ends;
            });
        }

        @Override
        public CompletableFuture<Boolean> goOn(long backup) {
            return ask(question(RESUME, backup, 0), in -> in.get() != 0);
        }

        @Override
        public CompletableFuture<List<CopiedFile>> files(long backup, int partition) {
            return ask(question(FILES, backup, 0).putInt(partition), in -> {
                List<CopiedFile> files = new ArrayList<>();
                for (int left = in.getInt(); left > 0; left--) {
                    long lengthBytes = in.getLong();
                    byte[] name = new byte[in.getInt()];
                    in.get(name);
                    files.add(new CopiedFile(new String(name, StandardCharsets.UTF_8), lengthBytes));
                }
                return files;
            });
        }

        @Override
        public CompletableFuture<ByteBuffer> read(long backup, int partition, int file, long offset, int lengthBytes) {
            ByteBuffer question = question(READ, backup, 0)
                    .putInt(partition)
                    .putInt(file)
                    .putLong(offset)
                    .putInt(lengthBytes);
            return ask(question, ByteBuffer::slice);
        }

        @Override
        public CompletableFuture<Cut> holdForMirror(long cut, List<Integer> partitions, MirrorRequest.TakeCut request) {
            ByteBuffer encoded = request.encode();
            ByteBuffer question = question(HOLD_FOR_MIRROR, cut, 4 * partitions.size() + encoded.remaining())
                    .putInt(partitions.size());
            partitions.forEach(question::putInt);
            return ask(question.put(encoded), Cut::decode);
        }

        @Override
        public CompletableFuture<ByteBuffer> fetch(int partition, long position, int lengthBytes) {
            return ask(
                    question(FETCH, 0, 0).putInt(partition).putLong(position).putInt(lengthBytes), ByteBuffer::slice);
        }

        @Override
        public CompletableFuture<Long> changeFence(int partition, long expected, long next) {
            return ask(question(FENCE, 0, 0).putInt(partition).putLong(expected).putLong(next), ByteBuffer::getLong);
        }

        @Override
        public void release(long backup) {
            logs.peers.note(
                    node, REQUEST, question(RELEASE, backup, 0).putLong(0, 0).flip());
        }
    }

    private CompletableFuture<ByteBuffer> ask(int node, ByteBuffer question) {
        long number = questions.incrementAndGet();
        CompletableFuture<ByteBuffer> response = new CompletableFuture<>();
        pending.put(number, response);
        peers.note(node, REQUEST, question.putLong(0, number).flip());
        LoopTasks.schedule(timers, RESPONSE_TIMEOUT_MS, () -> {
            CompletableFuture<ByteBuffer> overdue = pending.remove(number);
            if (overdue != null) {
                overdue.completeExceptionally(new TimeoutException("node " + node + " is not responding"));
            }
        });
        return response;
    }

    /** Handles a response from another node. */
    void onResponse(ByteBuffer text) {
        ByteBuffer in = text.duplicate();
        CompletableFuture<ByteBuffer> requested = pending.remove(in.getLong());
        if (requested == null) {
            return; // the request has timed out
        }
        if (in.get() == 0) {
            requested.complete(in);
        } else {
            requested.completeExceptionally(
                    new IOException(StandardCharsets.UTF_8.decode(in).toString()));
        }
    }

    // Server side

    /**
     * Handles a request from another node.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    void onRequest(int from, ByteBuffer text) {
        ByteBuffer in = text.duplicate();
        try {
            long number = in.getLong();
            CompletableFuture<ByteBuffer> unused = response(in.get(), in.getLong(), in)
                    .whenComplete((reported, failure) -> {
                        if (reported != null && reported.hasRemaining()) {
                            peers.note(from, RESPONSE, reported.putLong(0, number));
                        } else if (failure != null) {
                            peers.note(from, RESPONSE, refusal(number, failure));
                        }
                    });
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("truncated backup request", e);
        }
    }

    private static ByteBuffer refusal(long number, Throwable failure) {
        Throwable cause = failure.getCause();
        byte[] text =
                String.valueOf((cause == null ? failure : cause).getMessage()).getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(9 + text.length)
                .putLong(number)
                .put((byte) 1)
                .put(text)
                .flip();
    }

    /** The response, with space reserved for the request number; empty if the request needs none. */
    private CompletableFuture<ByteBuffer> response(int what, long backup, ByteBuffer in) {
        return switch (what) {
            case HOLD -> own.hold(backup, partitions(in)).thenApply(RemoteBackupLogs::ends);
            case HOLD_FOR_MIRROR ->
                own.holdForMirror(backup, partitions(in), cutRequest(in)).thenApply(cut -> withRoom(cut.encode()));
            case FETCH -> own.fetch(in.getInt(), in.getLong(), in.getInt()).thenApply(RemoteBackupLogs::withRoom);
            case FENCE ->
                own.changeFence(in.getInt(), in.getLong(), in.getLong())
                        .thenApply(fence -> room(8).putLong(fence).flip());
            case RESUME ->
                own.goOn(backup)
                        .thenApply(
                                lasted -> room(1).put((byte) (lasted ? 1 : 0)).flip());
            case FILES -> own.files(backup, in.getInt()).thenApply(RemoteBackupLogs::files);
            case READ ->
                own.read(backup, in.getInt(), in.getInt(), in.getLong(), in.getInt())
                        .thenApply(RemoteBackupLogs::withRoom);
            case RELEASE -> {
                own.release(backup);
                yield CompletableFuture.completedFuture(ByteBuffer.allocate(0));
            }
            default -> throw new IllegalArgumentException("unknown backup request type " + what);
        };
    }

    private static List<Integer> partitions(ByteBuffer in) {
        List<Integer> partitions = new ArrayList<>();
        for (int left = in.getInt(); left > 0; left--) {
            partitions.add(in.getInt());
        }
        return partitions;
    }

    private static MirrorRequest.TakeCut cutRequest(ByteBuffer in) {
        if (MirrorRequest.decode(in) instanceof MirrorRequest.TakeCut request) {
            return request;
        }
        throw new IllegalArgumentException("a hold for a mirror has another request");
    }

    private static ByteBuffer withRoom(ByteBuffer bytes) {
        return room(bytes.remaining()).put(bytes).flip();
    }

    private static ByteBuffer room(int bytes) {
        return ByteBuffer.allocate(9 + bytes).position(9);
    }

    private static ByteBuffer ends(Map<Integer, Long> ends) {
        ByteBuffer response = room(4 + 12 * ends.size()).putInt(ends.size());
        ends.forEach((partition, end) -> response.putInt(partition).putLong(end));
        return response.flip();
    }

    private static ByteBuffer files(List<CopiedFile> files) {
        List<byte[]> names = files.stream()
                .map(file -> file.name().getBytes(StandardCharsets.UTF_8))
                .toList();
        ByteBuffer response = room(4
                        + names.stream().mapToInt(name -> 12 + name.length).sum())
                .putInt(files.size());
        for (int i = 0; i < files.size(); i++) {
            response.putLong(files.get(i).lengthBytes())
                    .putInt(names.get(i).length)
                    .put(names.get(i));
        }
        return response.flip();
    }
}
