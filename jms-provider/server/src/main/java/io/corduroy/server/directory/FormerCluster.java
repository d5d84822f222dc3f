package io.corduroy.server.directory;

import io.corduroy.log.storage.LogFile;
import io.corduroy.log.storage.Storage;
import io.corduroy.server.config.ConfigException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The cluster that a standalone directory's data came from, in the file {@code former-cluster}. A cluster that is founded on the
 * directory can take its place, so that the former nodes stop when they reach it.
 *
 * @param ended whether the operator has given that cluster up. Not so for a backup, which may be used for a rehearsal
 */
public record FormerCluster(long id, boolean ended) {
    private static final String FILE = "former-cluster";
    private static final Pattern TEXT = Pattern.compile("id: ([0-9a-f]{16})\nended: (true|false)\n");
    private static final int MAX_BYTES = 64;

    public static Optional<FormerCluster> read(Storage directory) throws IOException {
        if (!directory.list().contains(FILE)) {
            return Optional.empty();
        }
        try (LogFile file = directory.open(FILE)) {
            ByteBuffer bytes = ByteBuffer.allocate((int) Math.min(file.size(), MAX_BYTES));
            file.read(0, bytes);
            Matcher text = TEXT.matcher(StandardCharsets.US_ASCII.decode(bytes.flip()));
            if (!text.matches()) {
                throw new ConfigException(
                        directory.location() + "/" + FILE
                                + " is damaged. You can delete it; the nodes of the former cluster then do not stop by themselves");
            }
            return Optional.of(new FormerCluster(
                    Long.parseUnsignedLong(text.group(1), 16), text.group(2).equals("true")));
        }
    }

    /** Writes nothing for the ID 0, which means no cluster. */
    public void write(Storage directory) throws IOException {
        if (id != 0) {
            directory.replace(FILE, StandardCharsets.US_ASCII.encode("id: %016x\nended: %b\n".formatted(id, ended)));
        }
    }

    public static void forget(Storage directory) throws IOException {
        directory.delete(FILE);
        directory.fsyncDirectory();
    }
}
