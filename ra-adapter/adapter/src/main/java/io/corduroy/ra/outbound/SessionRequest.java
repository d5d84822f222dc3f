package io.corduroy.ra.outbound;

import jakarta.resource.spi.ConnectionRequestInfo;
import org.jspecify.annotations.Nullable;

/** An allocation request. The sessions of one user are interchangeable across interfaces. */
record SessionRequest(@Nullable String user, @Nullable String password) implements ConnectionRequestInfo {

    /** Without the password. */
    @Override
    public String toString() {
        return "a session" + (user == null ? "" : " of " + user);
    }
}
