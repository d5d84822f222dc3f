package io.corduroy.broker.access;

import java.util.Set;

/**
 * Whose permissions are checked.
 *
 * @param user the authenticated name, empty for an anonymous client
 * @param groups as reported at authentication
 * @param superuser whether the node exempts it from the policy
 */
public record Subject(String user, Set<String> groups, boolean superuser) {}
