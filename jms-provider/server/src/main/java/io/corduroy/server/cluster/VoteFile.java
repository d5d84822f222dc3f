package io.corduroy.server.cluster;

import io.corduroy.log.storage.LogFile;
import io.corduroy.log.storage.Storage;
import io.corduroy.replication.StoredVote;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.LongSupplier;
import java.util.zip.CRC32C;

/**
 * A replica's latest vote, in a file of 28 bytes: disk ID (8), epoch (8), voted-for (8), CRC32C (4). The file is
 * replaced atomically. It is in the log's directory, so that both are lost together.
 *
 * @param newIdentity supplies the ID of a new disk
 */
record VoteFile(Storage storage, LongSupplier newIdentity) {
    static final String NAME = "promise";
    private static final int BYTES = 28;

    /** The file has a wrong length or checksum. */
    static final class DamagedException extends IOException {
        DamagedException(String message) {
            super(message);
        }
    }

    /** Reads the saved vote, or creates the initial one on a new disk. */
    StoredVote read() throws IOException {
        if (!storage.list().contains(NAME)) {
            StoredVote first = StoredVote.first(newIdentity.getAsLong());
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
            return new StoredVote(bytes.getLong(0), bytes.getLong(8), bytes.getLong(16));
        }
    }

    /** Replaces the vote and fsyncs it. */
    void save(StoredVote vote) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(BYTES)
                .putLong(vote.disk())
                .putLong(vote.epoch())
                .putLong(vote.to());
        bytes.putInt(checksum(bytes)).flip();
        storage.replace(NAME, bytes);
    }

    private static int checksum(ByteBuffer bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes.duplicate().position(0).limit(BYTES - 4));
        return (int) crc.getValue();
    }
}
