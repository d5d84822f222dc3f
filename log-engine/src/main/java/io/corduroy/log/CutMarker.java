package io.corduroy.log;

import io.corduroy.log.storage.DiskFullException;
import io.corduroy.log.storage.Storage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records that recovery truncated unreadable batches, which the replica may have acknowledged. It is an empty file,
 * {@code cut-POSITION}, made durable before the truncation so that another crash does not erase the evidence.
 */
public final class CutMarker {
    static final long UNKNOWN = 999_999_999_999_999_999L;

    private static final Logger LOG = LoggerFactory.getLogger(CutMarker.class);
    private static final String PREFIX = "cut-";

    private final Storage storage;
    private final List<String> names;

    private CutMarker(Storage storage, List<String> names) {
        this.storage = storage;
        this.names = names;
    }

    static Optional<CutMarker> find(Storage storage) throws IOException {
        List<String> names = storage.list().stream()
                .filter(name -> name.matches(PREFIX + "[0-9]{1,18}"))
                .toList();
        return names.isEmpty() ? Optional.empty() : Optional.of(new CutMarker(storage, names));
    }

    static CutMarker create(Storage storage, long lastPosition) throws IOException {
        List<String> names = new ArrayList<>();
        find(storage).ifPresent(earlier -> names.addAll(earlier.names));
        String name = PREFIX + lastPosition;
        if (!names.contains(name)) {
            names.add(name);
            try {
                storage.create(name).close();
                storage.fsyncDirectory();
            } catch (DiskFullException e) { // the log must open, or no space can be freed
                LOG.warn("disk full, the truncation is recorded in memory only: directory={}", storage.location(), e);
            }
        }
        return new CutMarker(storage, names);
    }

    /** A position in the last truncated batch; beyond every log if the damage hides how far the batches reached. */
    public long lastPosition() {
        return names.stream()
                .mapToLong(name -> Long.parseLong(name.substring(PREFIX.length())))
                .max()
                .orElseThrow();
    }

    /** Deletes the marker. Blocks on the disk. A marker that remains is resolved again after the next start. */
    public void delete() {
        try {
            for (String name : names) {
                storage.delete(name);
            }
            storage.fsyncDirectory();
        } catch (IOException e) {
            LOG.warn("cannot delete the truncation marker: directory={} files={}", storage.location(), names, e);
        }
    }
}
