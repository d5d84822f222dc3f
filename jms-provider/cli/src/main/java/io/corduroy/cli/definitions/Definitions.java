package io.corduroy.cli.definitions;

import io.corduroy.protocol.admin.VerbSpec;
import java.util.List;
import java.util.Optional;

/** The content of a definitions file, or the corresponding state of a server. Immutable. */
public final class Definitions {
    static final int VERSION = 1;
    static final String VERSION_KEY = "version";
    static final String SCHEMA_KEY = "$schema";
    static final String ENFORCED_KEY = "enforce-access-rules";

    /** Those of an empty file. */
    public static final Definitions NONE = new Definitions(List.of(), Optional.empty());

    final List<Definition> entries;

    /** Empty if the file does not say, or the access rules were not read. */
    final Optional<Boolean> enforced;

    Definitions(List<Definition> entries, Optional<Boolean> enforced) {
        this.entries = List.copyOf(entries);
        this.enforced = enforced;
    }

    /** The same without grants, roles, limits and enforcement. */
    public Definitions withoutAccessRules() {
        return new Definitions(
                entries.stream()
                        .filter(entry -> !VerbSpec.of(entry.section().verb).isOfAccessRules())
                        .toList(),
                Optional.empty());
    }

    /** The same with the access rules turned on. */
    public Definitions enforcing() {
        return new Definitions(entries, Optional.of(true));
    }

    /** Whether they say that the access rules are on. */
    public boolean isEnforced() {
        return enforced.orElse(false);
    }

    boolean hasAccessRules() {
        return enforced.isPresent()
                || entries.stream()
                        .anyMatch(entry -> VerbSpec.of(entry.section().verb).isOfAccessRules());
    }

    List<Definition> in(Section section) {
        return entries.stream().filter(entry -> entry.section() == section).toList();
    }
}
