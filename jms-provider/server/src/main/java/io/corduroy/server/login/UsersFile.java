package io.corduroy.server.login;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Follows a users file. If it cannot be read, the previous users stay in effect. Thread-safe. */
final class UsersFile {
    private static final Logger LOG = LoggerFactory.getLogger(FileAuthenticator.class);

    private final Path path;
    private volatile Users users;
    private volatile Users settled;
    private Users polled;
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
            polled = Users.read(path);
        } catch (NoSuchFileException e) {
            throw new IOException(
                    "login.users is " + path + ", which does not exist; \"corduroy user add NAME --users " + path
                            + "\" creates it",
                    e);
        }
        users = polled;
        settled = polled;
    }

    /** As last read. Does not block. */
    Users users() {
        return users;
    }

    /** Whether a user is enabled now, or was when the file last stood still. Does not block. */
    boolean keeps(String name) {
        return users.isEnabled(name) || settled.isEnabled(name);
    }

    /** Reads the file if it has changed. */
    synchronized Users reload() {
        try {
            Stamp now = Stamp.of(path);
            if (stamp.filter(now::equals).isEmpty()) {
                users = Users.read(path);
                stamp = Optional.of(now);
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
     * missing at two calls in a row, and a file without a byte does not count.
     */
    synchronized Set<String> poll() {
        Users now = reload();
        Set<String> gone = new TreeSet<>();
        if (stamp.filter(last -> last.size() > 0).isPresent()) {
            if (!now.equals(settled) && (now.equals(polled) || now.enabled().equals(polled.enabled()))) {
                gone.addAll(settled.enabled());
                gone.removeAll(now.enabled());
                settled = now;
            }
            polled = now;
        }
        return gone;
    }
}
