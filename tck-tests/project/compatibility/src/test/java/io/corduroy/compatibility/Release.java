package io.corduroy.compatibility;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** The released commits, oldest first. */
enum Release {
    FIRST("f12cce93", 1, "0.1.0-SNAPSHOT"),
    SECOND("21f25641", 2, "0.1.0-SNAPSHOT"),
    THIRD("fa52a0b7", 3, "0.1.0-SNAPSHOT"),
    FOURTH("ac352db0", 4, "0.1.0-SNAPSHOT"),
    FIFTH("fcea3de4", 5, "0.5.0"),
    SIXTH("f9ac8af8", 6, "0.6.0"),
    SEVENTH("294e0545", 7, "0.7.0"),
    EIGHTH("d38c68e8", 8, "0.8.0");

    /** For {@code @MethodSource}. */
    static final String TESTED = "io.corduroy.compatibility.Release#tested";

    private final String commit;
    private final int level;
    private final String version;

    Release(String commit, int level, String version) {
        this.commit = commit;
        this.level = level;
        this.version = version;
    }

    /** The highest cluster level that it supports. */
    int level() {
        return level;
    }

    /** Its Maven version. */
    String version() {
        return version;
    }

    static Release newest() {
        return values()[values().length - 1];
    }

    /** The first and the newest release, so that a build does not grow with each release. {@code -Dreleases=all} selects all. */
    static Stream<Release> tested() {
        return "all".equals(System.getProperty("releases")) ? Stream.of(values()) : Stream.of(FIRST, newest());
    }

    static Stream<Release> testedFromLevel(int level) {
        return tested().filter(release -> release.level >= level);
    }

    /** Whether it has the OpenWire, AMQP and STOMP listeners. */
    boolean hasGateway() {
        return level >= 4;
    }

    boolean hasMirrors() {
        return level >= 3;
    }

    /** The folders of the shipped modules that its command did not contain. */
    List<String> libraries() {
        return this == FIRST
                ? List.of("ra-adapter/adapter")
                : List.of("ra-adapter/adapter", "jms-provider/junit", "jms-provider/client/spring-boot-starter");
    }

    /** The release's command, compiled from the git history. Its jar also has the classes of {@link #libraries}. */
    Build build() throws IOException, InterruptedException {
        return ReleaseCache.buildOf(commit, version);
    }

    @Override
    public String toString() {
        return commit;
    }
}
