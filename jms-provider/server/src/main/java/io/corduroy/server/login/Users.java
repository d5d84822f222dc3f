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
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.slf4j.LoggerFactory;

/** The contents of a users file: lines of a name, a colon and an {@link Account}. Empty lines and # comments are ignored. Immutable. */
public final class Users {

    private static final int MAX_NAME = 255;
    private static final String HEAD =
            "# Corduroy users, one NAME:HASH per line. Edit with \"corduroy user\"; changes apply without a restart.";
    private static final Set<PosixFilePermission> OWNERS_ONLY = PosixFilePermissions.fromString("rw-------");

    private final SortedMap<String, Account> byName;
    private final PasswordHash hashDecoy;

    private Users(NavigableMap<String, Account> byName) {
        this.byName = byName;
        hashDecoy = PasswordHash.decoyOf(byName.values().stream()
                .flatMap(account -> account.secrets().stream())
                .map(Account.Secret::hash)
                .toList());
    }

    /** No user. */
    public static Users none() {
        return new Users(new TreeMap<>());
    }

    /** From the texts of their accounts, by name. */
    public static Users of(Map<String, String> accounts) {
        TreeMap<String, Account> byName = new TreeMap<>();
        accounts.forEach((name, text) -> byName.put(name, Account.parse(text)));
        return new Users(byName);
    }

    /**
     * Reads a file.
     *
     * @throws NoSuchFileException if it does not exist
     * @throws IOException if it is unreadable or malformed; the message names file and line
     */
    public static Users read(Path file) throws IOException {
        TreeMap<String, Account> byName = new TreeMap<>();
        List<String> lines = TextLines.read(file).lines().toList();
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
            try {
                if (byName.put(name, Account.parse(line.substring(colon + 1))) != null) {
                    throw new IOException(place + "duplicate user \"" + name + "\"");
                }
            } catch (IllegalArgumentException e) {
                throw new IOException(place + e.getMessage(), e);
            }
        }
        return new Users(byName);
    }

    /** Replaces the file atomically, keeping its owner and permissions. A new file is readable by its owner only. */
    public void write(Path file) throws IOException {
        Path target = Files.exists(file) ? file.toRealPath() : file.toAbsolutePath();
        Path next = Files.createTempFile(target.getParent(), target.getFileName() + ".", ".new", ownersOnly());
        try {
            Files.writeString(next, text());
            copyAccess(target, next);
            Files.move(next, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } finally {
            Files.deleteIfExists(next);
        }
    }

    /** The content of their file. */
    public String text() {
        StringBuilder text = new StringBuilder(HEAD).append('\n');
        byName.forEach((name, account) ->
                text.append(name).append(':').append(account.toText()).append('\n'));
        return text.toString();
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
        return with(name, Account.of(new Account.Secret(hash, Optional.empty())));
    }

    /** The same with a user added or replaced; see {@link #with(String, PasswordHash)}. */
    public Users with(String name, Account account) {
        requireName(name);
        TreeMap<String, Account> changed = new TreeMap<>(byName);
        changed.put(name, account);
        return new Users(changed);
    }

    /** Whether a user with a password can have this name. */
    public static boolean mayBeName(String name) {
        return !name.isEmpty()
                && name.length() <= MAX_NAME
                && name.equals(name.strip())
                && !name.startsWith("#")
                && name.indexOf(':') < 0
                && name.chars().noneMatch(Character::isISOControl);
    }

    static void requireName(String name) {
        if (!mayBeName(name)) {
            throw new IllegalArgumentException("\"" + name + "\" is not a valid user name: 1 to " + MAX_NAME
                    + " characters, no colon or control character, no surrounding spaces, no leading #");
        }
    }

    /**
     * As {@link #with(String, PasswordHash)}, with SCRAM keys for the password. They are much cheaper to attack than its hash.
     *
     * @param hash of the same password
     */
    public Users withScram(String name, PasswordHash hash, String password, SecureRandom random) {
        ScramKeys keys =
                scramDecoy().orElseGet(() -> ScramKeys.unmatchable(random)).derive(name, password);
        return with(name, Account.of(new Account.Secret(hash, Optional.of(keys))));
    }

    /** The same without a user. */
    public Users without(String name) {
        TreeMap<String, Account> changed = new TreeMap<>(byName);
        changed.remove(name);
        return new Users(changed);
    }

    /** The names, in order. */
    public SortedSet<String> names() {
        return Collections.unmodifiableSortedSet(new TreeSet<>(byName.keySet()));
    }

    /** A user's passwords. */
    public Optional<Account> accountOf(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    boolean isEnabled(String name) {
        return accountOf(name).filter(account -> !account.disabled()).isPresent();
    }

    Set<String> enabled() {
        return byName.keySet().stream().filter(this::isEnabled).collect(Collectors.toSet());
    }

    /** What the password of an unknown user is checked against, so that the time taken does not reveal names. */
    PasswordHash hashDecoy() {
        return hashDecoy;
    }

    /** Keys with this file's seed that no password matches; empty if no user has keys. */
    public Optional<ScramKeys> scramDecoy() {
        return byName.values().stream()
                .flatMap(account -> account.current().scram().stream())
                .findFirst()
                .map(ScramKeys::decoy);
    }

    /** Names only. */
    @Override
    public String toString() {
        return "Users" + byName.keySet();
    }
}
