package io.corduroy.server.login;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Follows a users file. If it cannot be read, the previous users stay in effect. Thread-safe. */
final class UsersFile {
    private static final Logger LOG = LoggerFactory.getLogger(FileAuthenticator.class);

    private static final int MOST_MISSES = 5;

    private final Path path;
    private volatile Users users;

    /** The users whose connections may go on, and at how many polls in a row each was not enabled. */
    private final Map<String, Integer> misses = new ConcurrentHashMap<>();

    private Set<String> polled;
    private Optional<Stamp> stamp;

    /** What changes when the file does. */
    private record Stamp(long modifiedNs, long size, String identity) {
        static Stamp of(Path file) throws IOException {
            BasicFileAttributes now = Files.readAttributes(file, BasicFileAttributes.class);
            return new Stamp(
                    now.lastModifiedTime().to(TimeUnit.NANOSECONDS), now.size(), String.valueOf(now.fileKey()));
        }
    }

    UsersFile(Path path) throws IOException {
        this.path = path;
        try {
            stamp = Optional.of(Stamp.of(path));
            users = Users.read(path);
        } catch (NoSuchFileException e) {
            throw new IOException(
                    "login.users is " + path + ", which does not exist; \"corduroy user add NAME --users " + path
                            + "\" creates it",
                    e);
        }
        polled = users.enabled();
        polled.forEach(name -> misses.put(name, 0));
    }

    /** As last read. Does not block. */
    Users users() {
        return users;
    }

    /** Whether a user is enabled now, or was and {@link #poll} has not reported the change yet. Does not block. */
    boolean keeps(String name) {
        return users.isEnabled(name) || misses.containsKey(name);
    }

    /** Reads the file if it has changed. */
    synchronized Users reload() {
        try {
            Stamp now = Stamp.of(path);
            if (stamp.filter(now::equals).isEmpty()) {
                users = Users.read(path);
                stamp = Optional.of(now);
                users.enabled().forEach(name -> misses.put(name, 0));
                LOG.info(
                        "users file reloaded: file={} users={}",
                        path,
                        users.names().size());
            }
        } catch (IOException e) {
            if (stamp.isPresent()) { // once, not with each login
                LOG.error("cannot reload the users file; keeping the previous users: file={}", path, e);
            }
            stamp = Optional.empty();
        }
        return users;
    }

    /**
     * Returns the users that are no longer enabled. A file that is rewritten in place is incomplete for a while, so a user must be
     * missing at two calls in a row, or at five while other users come and go. A file without a byte does not count.
     */
    synchronized Set<String> poll() {
        Users now = reload();
        Set<String> gone = new TreeSet<>();
        if (stamp.filter(last -> last.size() > 0).isPresent()) {
            Set<String> enabled = now.enabled();
            int limit = enabled.equals(polled) ? 2 : MOST_MISSES;
            polled = enabled;
            misses.replaceAll((name, count) -> enabled.contains(name) ? 0 : count + 1);
            misses.keySet().stream()
                    .filter(name -> misses.getOrDefault(name, 0) >= limit)
                    .forEach(gone::add);
            gone.forEach(misses::remove);
        }
        return gone;
    }
}
