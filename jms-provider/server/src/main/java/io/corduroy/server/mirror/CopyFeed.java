package io.corduroy.server.mirror;

import io.corduroy.log.CopiedFile;
import io.corduroy.log.ReceivedCopy;
import io.corduroy.log.storage.Storage;
import io.corduroy.protocol.field.FieldInput;
import io.corduroy.protocol.mirror.MirrorRequest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Receives the files of a pinned log, beside the log that they will replace. */
final class CopyFeed implements LogFeed {

    private final long cut;
    private final int partition;
    private final Storage directory;
    private List<CopiedFile> files = List.of();
    private @Nullable ReceivedCopy copy;
    private boolean listing;
    private Place requested = new Place(0, 0);
    private Place written = new Place(0, 0);
    private long remainingBytes;

    private record Place(int file, long offset) {}

    CopyFeed(long cut, int partition, Storage directory) {
        this.cut = cut;
        this.partition = partition;
        this.directory = directory;
    }

    @Override
    public Optional<MirrorRequest> next() {
        if (copy == null && !listing) {
            listing = true;
            return Optional.of(new MirrorRequest.ListFiles(cut, partition));
        }
        while (isAtEndOfFile(requested)) {
            requested = new Place(requested.file() + 1, 0);
        }
        if (requested.file() == files.size()) {
            return Optional.empty();
        }
        Place from = requested;
        int lengthBytes = (int)
                Math.min(MirrorRequest.MAX_READ_BYTES, files.get(from.file()).lengthBytes() - from.offset());
        requested = new Place(from.file(), from.offset() + lengthBytes);
        return Optional.of(new MirrorRequest.ReadFile(cut, partition, from.file(), from.offset(), lengthBytes));
    }

    private boolean isAtEndOfFile(Place place) {
        return place.file() < files.size()
                && place.offset() == files.get(place.file()).lengthBytes();
    }

    @Override
    public void accept(MirrorRequest request, ByteBuffer response, long nowMs) throws TransferException {
        try {
            if (request instanceof MirrorRequest.ReadFile read) {
                write(read, response);
            } else {
                FieldInput in = new FieldInput(response, "a list of files");
                files = in.list(() -> new CopiedFile(in.string(), in.longNumber()));
                remainingBytes =
                        files.stream().mapToLong(CopiedFile::lengthBytes).sum();
                copy = ReceivedCopy.begin(directory, files);
            }
            while (isAtEndOfFile(written)) {
                Objects.requireNonNull(copy).complete(written.file());
                written = new Place(written.file() + 1, 0);
            }
        } catch (IOException e) {
            throw new TransferException("cannot copy partition " + partition, e);
        }
    }

    private void write(MirrorRequest.ReadFile read, ByteBuffer bytes) throws IOException {
        if (bytes.remaining() != read.lengthBytes()) {
            throw new IOException(files.get(read.file()).name() + " is truncated at the source");
        }
        Objects.requireNonNull(copy).write(read.file(), read.offset(), bytes);
        written = new Place(read.file(), read.offset() + read.lengthBytes());
        remainingBytes -= read.lengthBytes();
    }

    @Override
    public void rewind() {
        listing = false;
        requested = written;
    }

    @Override
    public boolean isDone() {
        return copy != null && written.file() == files.size();
    }

    @Override
    public long remainingBytes() {
        return remainingBytes;
    }

    @Override
    public void abandon() throws IOException {
        if (copy != null) {
            copy.drop();
        }
    }
}
