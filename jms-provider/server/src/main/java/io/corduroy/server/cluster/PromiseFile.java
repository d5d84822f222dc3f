package io.corduroy.server.cluster;

import io.corduroy.log.storage.LogFile;
import io.corduroy.log.storage.Storage;
import io.corduroy.replication.Promise;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.LongSupplier;
import java.util.zip.CRC32C;

/**
 * The newest promise of a replica, in a file of 28 bytes: disk (8), epoch (8), to (8), CRC32C of them (4). It is replaced in one step, so there is always one that is whole. It lies
 * beside the log, so that both are lost together.
 */
final class PromiseFile {
    static final String NAME = "promise";
    private static final int BYTES = 28;

    private final Storage storage;
    private final LongSupplier newIdentity;

    /** The file has a wrong length or checksum. */
    static final class DamagedException extends IOException {
        DamagedException(String message) {
            super(message);
        }
    }

    /** @param newIdentity names a disk that has none */
    PromiseFile(Storage storage, LongSupplier newIdentity) {
        this.storage = storage;
        this.newIdentity = newIdentity;
    }

    /** What was saved last; on a disk without a promise, the first one. */
    Promise read() throws IOException {
        if (!storage.list().contains(NAME)) {
            Promise first = Promise.first(newIdentity.getAsLong());
            save(first);
            return first;
        }
        try (LogFile file = storage.open(NAME)) {
            ByteBuffer bytes = ByteBuffer.allocate(BYTES);
            int length = file.read(0, bytes);
            if (length < BYTES || file.size() != BYTES || bytes.getInt(BYTES - 4) != checksum(bytes)) {
                throw new DamagedException("the vote file \"" + NAME + "\" in " + storage.location()
                        + " is damaged: this replica must not vote again until it is rebuilt from the others");
            }
            return new Promise(bytes.getLong(0), bytes.getLong(8), bytes.getLong(16));
        }
    }

    /** Replaces it; on return it is on the device. */
    void save(Promise promise) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(BYTES)
                .putLong(promise.disk())
                .putLong(promise.epoch())
                .putLong(promise.to());
        bytes.putInt(checksum(bytes)).flip();
        storage.replace(NAME, bytes);
    }

    private static int checksum(ByteBuffer bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes.duplicate().position(0).limit(BYTES - 4));
        return (int) crc.getValue();
    }
}
