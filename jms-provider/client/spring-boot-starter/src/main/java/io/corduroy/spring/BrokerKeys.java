package io.corduroy.spring;

import static io.corduroy.spring.Translation.ARTEMIS;
import static io.corduroy.spring.Translation.CLASSIC;

import io.corduroy.client.config.BrokerUrl;
import io.corduroy.spring.RankedProperties.RankedKey;
import io.corduroy.spring.Translation.BoundKey;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The rules for Boot's keys that select the broker and configure an embedded one. */
final class BrokerKeys {

    private static final String URL = "corduroy.url";
    private static final String DIRECTORY = "corduroy.embedded.data-directory";
    private static final String ENABLED = "corduroy.embedded.enabled";
    private static final String SETTINGS = "corduroy.embedded.settings.";
    private static final String EMBEDDED = ARTEMIS + ".embedded.";
    private static final String SET_URL = "set corduroy.url, such as corduroy://localhost:9750";

    private enum Mode {
        NATIVE,
        EMBEDDED
    }

    private final Translation keys;
    private final CorduroyProperties own;
    private final Optional<RankedKey> url;
    private final Optional<BoundKey<Mode>> mode;
    private final Optional<BoundKey<Boolean>> persistent;
    /** Present if the URL names an embedded broker; an empty text means memory. */
    private final Optional<String> directoryInUrl;

    BrokerKeys(Translation keys, CorduroyProperties own) {
        this.keys = keys;
        this.own = own;
        url = keys.ours(URL);
        mode = keys.read(ARTEMIS + ".mode", Mode.class);
        persistent = keys.read(EMBEDDED + "persistent", Boolean.class);
        directoryInUrl = Optional.ofNullable(own.url())
                .map(text -> BrokerUrl.parse(ConfiguredBroker.nonBlank(URL, text)))
                .filter(parsed -> parsed.scheme() == BrokerUrl.Scheme.EMBEDDED)
                .map(parsed -> parsed.addresses().get(0));
    }

    void translate() {
        mode.ifPresent(this::mode);
        for (String name : List.of(ARTEMIS + ".broker-url", CLASSIC + ".broker-url")) {
            keys.present(name).ifPresent(key -> address(key, "rename it to corduroy.url"));
        }
        for (String name : List.of(ARTEMIS + ".host", ARTEMIS + ".port")) {
            keys.present(name).ifPresent(key -> address(key, SET_URL));
        }
        for (String name : List.of(EMBEDDED + "enabled", CLASSIC + ".embedded.enabled", CLASSIC + ".in-memory")) {
            keys.read(name, Boolean.class).ifPresent(this::enabled);
        }
        storage();
        keys.read(EMBEDDED + "server-id", Integer.class).ifPresent(this::serverId);
        keys.present(EMBEDDED + "cluster-password")
                .ifPresent(key -> keys.warn(key, "has no effect: the embedded broker has no cluster user"));
        if (url.isEmpty() && !asksForEmbedded()) {
            Translation.PREFIXES.forEach(prefix -> keys.read(prefix + ".user", String.class)
                    .ifPresent(user -> keys.refuse(
                            user.key(),
                            "implies a remote broker, which Boot expects at localhost:61616; " + SET_URL
                                    + ", or corduroy.embedded.enabled=true for an embedded broker")));
        }
    }

    /** The destinations of {@code embedded.queues} or {@code embedded.topics} that are to be created. */
    List<String> destinations(String kind) {
        Optional<BoundKey<List<String>>> names = keys.readList(EMBEDDED + kind);
        if (names.isEmpty()) {
            return List.of();
        }
        if (isRemote()) {
            keys.warn(names.get().key(), "is ignored because corduroy.url names a remote broker");
            return List.of();
        }
        keys.accept(names.get().key(), "creates " + kind + " on the embedded broker");
        return names.get().value();
    }

    private boolean isRemote() {
        return url.isPresent() && directoryInUrl.isEmpty();
    }

    private boolean isMode(Mode wanted) {
        return mode.filter(entry -> entry.value() == wanted).isPresent();
    }

    private boolean isPersistent() {
        return persistent.filter(BoundKey::value).isPresent();
    }

    boolean asksForMemory() {
        return persistent.isPresent() && !isPersistent();
    }

    private boolean asksForEmbedded() {
        return isMode(Mode.EMBEDDED)
                || keys.hasKeysBelow("corduroy.embedded")
                || keys.translated().containsKey(ENABLED)
                || isPersistent();
    }

    private void mode(BoundKey<Mode> entry) {
        RankedKey key = entry.key();
        if (entry.value() == Mode.NATIVE) {
            if (url.isEmpty()) {
                keys.refuse(key, "asks for a remote broker; " + SET_URL);
            } else if (isRemote()) {
                keys.accept(key, "agrees with corduroy.url");
            } else {
                contradictsUrl(key, "asks for a remote broker, but corduroy.url names an embedded one");
            }
        } else if (isRemote()) {
            contradictsUrl(key, "asks for an embedded broker, but corduroy.url names a remote one");
        } else {
            keys.accept(key, "selects the embedded broker");
            // Boot gives its embedded Artemis this expiry address. A configuration file decides for itself.
            String expiry = SETTINGS + "destinations.defaults.expiry-queue";
            if (url.isEmpty()
                    && keys.ours(expiry).isEmpty()
                    && keys.ours(SETTINGS + "config").isEmpty()) {
                keys.translate(key, expiry, "ExpiryQueue");
            }
        }
    }

    /** Only a URL from a source that overrides the key, such as that of a test, shows which of the two is meant. */
    private void contradictsUrl(RankedKey key, String problem) {
        RankedKey winner = url.orElseThrow();
        if (winner.rank() < key.rank()) {
            keys.override(key, winner);
        } else {
            keys.refuse(key, problem + "; remove the key, or set another corduroy.url beside it");
        }
    }

    /** Never adopted: the address is that of the old broker until the application's owner has confirmed it. */
    private void address(RankedKey key, String alternative) {
        if (url.isPresent()) {
            if (keys.text(key.name()).equals(own.url())) {
                keys.accept(key, "agrees with corduroy.url");
            } else {
                keys.override(key, url.get());
            }
        } else if (isMode(Mode.EMBEDDED) && key.name().startsWith(ARTEMIS)) {
            keys.warn(key, "is ignored, as by Boot, because spring.artemis.mode is embedded");
        } else {
            keys.refuse(
                    key, "does not configure Corduroy; " + alternative + ", or remove it to use an embedded broker");
        }
    }

    private void enabled(BoundKey<Boolean> entry) {
        RankedKey key = entry.key();
        if (url.isPresent()) {
            // Without a mode, Boot prefers an enabled embedded Artemis to the URL. For Classic, the URL wins.
            boolean selectsEmbedded =
                    entry.value() && mode.isEmpty() && key.name().startsWith(ARTEMIS);
            if (isRemote() ? selectsEmbedded : !entry.value()) {
                keys.override(key, url.get());
            } else {
                keys.accept(key, "leaves the choice of the broker to corduroy.url");
            }
        } else if (entry.value() || keys.ours(ENABLED).isPresent()) {
            keys.translate(key, ENABLED, entry.value().toString());
        } else {
            keys.refuse(key, "rules out an embedded broker; " + SET_URL);
        }
    }

    private void storage() {
        Optional<BoundKey<String>> directory = keys.read(EMBEDDED + "data-directory", String.class);
        if (url.isPresent()) {
            directory.ifPresent(entry -> {
                if (isPersistent() && !isRemote()) {
                    keys.override(entry.key(), url.get());
                } else {
                    keys.warn(entry.key(), "is ignored because corduroy.url is set");
                }
            });
            persistent.ifPresent(this::persistentBesideUrl);
            if (directoryInUrl.filter(String::isEmpty).isPresent()) {
                keys.ours(DIRECTORY)
                        .ifPresent(key ->
                                contradictsUrl(key, "asks for a disk, but corduroy.url names an in-memory broker"));
            }
            return;
        }
        Optional<RankedKey> ownDirectory = keys.ours(DIRECTORY);
        if (!isPersistent()) {
            directory.ifPresent(entry ->
                    keys.warn(entry.key(), "is ignored, as by Boot, because " + EMBEDDED + "persistent is not true"));
            persistent.ifPresent(entry -> ownDirectory.ifPresentOrElse(
                    winner -> keys.override(entry.key(), winner),
                    () -> keys.accept(entry.key(), "keeps messages in memory")));
            return;
        }
        RankedKey key = persistent.orElseThrow().key();
        if (directory.isEmpty() && ownDirectory.isEmpty()) {
            keys.refuse(key, "needs a directory, as Corduroy does not default to a temporary one; set " + DIRECTORY);
            return;
        }
        keys.accept(key, "keeps messages on disk");
        directory.ifPresent(entry -> {
            if (ownDirectory.isEmpty()
                    && hasArtemisJournal(Path.of(entry.value().strip()))) {
                keys.refuse(
                        entry.key(),
                        "contains an Artemis journal, whose messages Corduroy would not deliver; set " + DIRECTORY
                                + " to a new directory, and move the messages there with \"corduroy migrate\"");
            } else {
                keys.translate(entry.key(), DIRECTORY, entry.value());
            }
        });
    }

    private void persistentBesideUrl(BoundKey<Boolean> entry) {
        if (entry.value() && directoryInUrl.filter(String::isEmpty).isPresent()) {
            contradictsUrl(entry.key(), "asks for persistence, but corduroy.url names an in-memory broker");
        } else {
            keys.warn(entry.key(), "is ignored because corduroy.url is set");
        }
    }

    private static boolean hasArtemisJournal(Path directory) {
        Path journal = directory.resolve("journal");
        if (!Files.isDirectory(journal)) {
            return false;
        }
        try (Stream<Path> files = Files.list(journal)) {
            return files.anyMatch(file -> file.toString().endsWith(".amq"));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + journal, e);
        }
    }

    /** Other connection factories of the JVM reach the broker as {@code vm://ID}, which names a broker in memory. */
    private void serverId(BoundKey<Integer> entry) {
        if (url.isPresent()) {
            keys.warn(entry.key(), "is ignored because corduroy.url is set");
        } else if (isPersistent() || own.embedded().dataDirectory() != null) {
            keys.refuse(
                    entry.key(),
                    "cannot name a broker with a data directory; remove it, and replace vm:// URLs with"
                            + " corduroy:embedded:DIRECTORY");
        } else {
            keys.translate(entry.key(), SETTINGS + "name", "vm:" + entry.value());
        }
    }
}
