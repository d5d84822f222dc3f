package io.corduroy.cli.definitions;

import io.corduroy.protocol.admin.AdminRequest;
import java.util.Optional;

/**
 * A difference between a file and a server.
 *
 * @param action create, alter, add or enable
 * @param kind such as queue or grant
 * @param detail what changes, or why an import does not change it
 * @param request makes the change; empty if an import cannot
 */
public record Change(String action, String kind, String name, String detail, Optional<AdminRequest> request) {
    static Change of(String action, Definition entry, String detail, AdminRequest request) {
        // Such a name is valid and may come from an export, but in a table it looks like the one that was meant.
        String note = entry.name().equals(entry.name().strip()) ? "" : "note the spaces in \"" + entry.name() + "\"; ";
        return new Change(action, entry.section().noun, entry.name(), note + detail, Optional.of(request));
    }

    static Change refused(String action, Definition entry, String why) {
        return new Change(action, entry.section().noun, entry.name(), why, Optional.empty());
    }
}
