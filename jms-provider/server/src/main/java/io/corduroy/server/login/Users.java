package io.corduroy.server.login;

import io.corduroy.server.text.TextLines;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.LoggerFactory;

/** The contents of a users file: {@code NAME:HASH} lines, with SCRAM keys after a space. Empty lines and # comments are ignored. Immutable. */
public final class Users {

    private static final int MAX_NAME = 255;
    private static final String HEAD =
            "# Corduroy users, one NAME:HASH per line. Edit with \"corduroy user\"; changes apply without a restart.";
    private static final Set<PosixFilePermission> OWNERS_ONLY = PosixFilePermissions.fromString("rw-------");

    private final SortedMap<String, PasswordHash> byName;
    private final SortedMap<String, ScramKeys> scram;

    private Users(SortedMap<String, PasswordHash> byName, SortedMap<String, ScramKeys> scram) {
        this.byName = byName;
        this.scram = scram;
    }

    /** No user. */
    public static Users none() {
        return new Users(new TreeMap<>(), new TreeMap<>());
    }

    /**
     * Reads a file.
     *
     * @throws NoSuchFileException if it does not exist
     * @throws IOException if it is unreadable or malformed; the message names file and line
     */
    public static Users read(Path file) throws IOException {
        TreeMap<String, PasswordHash> byName = new TreeMap<>();
        TreeMap<String, ScramKeys> scram = new TreeMap<>();
        List<String> lines = TextLines.read(file);
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i).strip();
            if (line.isEmpty() || line.startsWith("#")) {
                continue;
            }
            String place = file + ", line " + (i + 1) + ": ";
            int colon = line.indexOf(':');
            if (colon < 1) {
                throw new IOException(
                        place + "invalid users file: expected NAME:HASH, as written by \"corduroy user add\"");
            }
            String name = line.substring(0, colon).strip();
            String[] secrets = line.substring(colon + 1).strip().split("\\s+", 2);
            try {
                if (byName.put(name, PasswordHash.parse(secrets[0])) != null) {
                    throw new IOException(place + "duplicate user \"" + name + "\"");
                }
                if (secrets.length > 1) {
                    scram.put(name, ScramKeys.parse(secrets[1]));
                }
            } catch (IllegalArgumentException e) {
                throw new IOException(place + e.getMessage(), e);
            }
        }
        return new Users(byName, scram);
    }

    /** Replaces the file atomically, keeping its owner and permissions. A new file is readable by its owner only. */
    public void write(Path file) throws IOException {
        StringBuilder text = new StringBuilder(HEAD).append('\n');
        byName.forEach((name, hash) -> {
            text.append(name).append(':').append(hash.toText());
            scramKeysOf(name).ifPresent(keys -> text.append(' ').append(keys.toText()));
            text.append('\n');
        });
        Path target = Files.exists(file) ? file.toRealPath() : file.toAbsolutePath();
        Path next = Files.createTempFile(target.getParent(), target.getFileName() + ".", ".new", ownersOnly());
        try {
            Files.writeString(next, text);
            copyAccess(target, next);
            Files.move(next, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } finally {
            Files.deleteIfExists(next);
        }
    }

    /** After an edit by root the server must still read the file, or it would keep accepting a removed user. */
    private static void copyAccess(Path from, Path to) throws IOException {
        PosixFileAttributeView view = Files.getFileAttributeView(to, PosixFileAttributeView.class);
        if (view == null || Files.notExists(from)) {
            return;
        }
        PosixFileAttributes before = Files.readAttributes(from, PosixFileAttributes.class);
        Set<PosixFilePermission> permissions = new TreeSet<>(OWNERS_ONLY);
        try {
            view.setOwner(before.owner());
            view.setGroup(before.group());
            permissions.addAll(before.permissions());
        } catch (FileSystemException e) {
            LoggerFactory.getLogger(Users.class)
                    .warn("cannot keep the owner and group of {}; check that the server can read it", from);
        }
        view.setPermissions(permissions);
    }

    private static FileAttribute<?>[] ownersOnly() {
        boolean posix = FileSystems.getDefault().supportedFileAttributeViews().contains("posix");
        return posix
                ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(OWNERS_ONLY)}
                : new FileAttribute<?>[0];
    }

    /**
     * The same with a user added, or with another password, and without SCRAM keys for that user.
     *
     * @throws IllegalArgumentException if it is no name: 1 to 255 characters, no colon, no control characters, no blank at
     *     its ends, no # at its beginning
     */
    public Users with(String name, PasswordHash hash) {
        boolean wrong = name.isEmpty()
                || name.length() > MAX_NAME
                || !name.equals(name.strip())
                || name.startsWith("#")
                || name.indexOf(':') >= 0
                || name.chars().anyMatch(Character::isISOControl);
        if (wrong) {
            throw new IllegalArgumentException("\"" + name + "\" is not a valid user name: 1 to " + MAX_NAME
                    + " characters, no colon or control character, no surrounding spaces, no leading #");
        }
        TreeMap<String, PasswordHash> changed = new TreeMap<>(byName);
        changed.put(name, hash);
        return new Users(changed, without(name).scram);
    }

    /**
     * As {@link #with(String, PasswordHash)}, with SCRAM keys for the password. They are much cheaper to attack than its hash.
     *
     * @param hash of the same password
     */
    public Users withScram(String name, PasswordHash hash, String password, SecureRandom random) {
        Users plain = with(name, hash);
        TreeMap<String, ScramKeys> changed = new TreeMap<>(scram);
        changed.put(
                name,
                scramDecoy().orElseGet(() -> ScramKeys.unmatchable(random)).derive(name, password));
        return new Users(plain.byName, changed);
    }

    /** The same without a user. */
    public Users without(String name) {
        TreeMap<String, PasswordHash> changed = new TreeMap<>(byName);
        changed.remove(name);
        TreeMap<String, ScramKeys> keys = new TreeMap<>(scram);
        keys.remove(name);
        return new Users(changed, keys);
    }

    /** The names, in order. */
    public SortedSet<String> names() {
        return Collections.unmodifiableSortedSet(new TreeSet<>(byName.keySet()));
    }

    /** A user's password hash. */
    Optional<PasswordHash> hashOf(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    /** What the password of an unknown user is checked against, so that the time taken does not reveal names. */
    PasswordHash hashDecoy() {
        return PasswordHash.decoyOf(byName.values());
    }

    /** Whether a user can log in with SCRAM. */
    public boolean hasScram(String name) {
        return scram.containsKey(name);
    }

    Optional<ScramKeys> scramKeysOf(String name) {
        return Optional.ofNullable(scram.get(name));
    }

    /** Keys with this file's seed that no password matches; empty if no user has keys. */
    Optional<ScramKeys> scramDecoy() {
        return scram.values().stream().findFirst().map(ScramKeys::decoy);
    }

    /** Names only. */
    @Override
    public String toString() {
        return "Users" + byName.keySet();
    }
}
