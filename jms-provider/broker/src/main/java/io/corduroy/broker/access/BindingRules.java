package io.corduroy.broker.access;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.routing.VirtualQueue;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides whether a client may bind a consumer queue that it does not say it reads. A service sends to whatever queue a request
 * names as its reply address, so such a binding must not give the topic to a reader of the queue who lacks it.
 */
public final class BindingRules {
    private BindingRules() {}

    /** Why the binding is refused; empty if it is permitted. */
    public static Optional<String> refusalOfSend(AccessPolicy policy, VirtualQueue binding) {
        if (!policy.enforced()) {
            return Optional.empty();
        }
        boolean leaks = policy.entries().stream()
                .map(AccessPolicy.Entry::principal)
                .distinct()
                .flatMap(BindingRules::leastSubjectOf)
                .map(policy::permissionsOf)
                .anyMatch(user -> reads(user, binding.queue()) && !reads(user, binding.topic()));
        return leaks
                ? Optional.of(binding.queue()
                        + " has a reader who may not read its topic, so a sender"
                        + " cannot bind it; to allow that reader, run: corduroy subscription create "
                        + quoted(binding.topic()) + " " + quoted(binding.queue()) + " --shared --client-id "
                        + VirtualQueue.CLIENT_ID)
                : Optional.empty();
    }

    /** For a shell, because any requester can choose the name. */
    private static String quoted(DestinationName destination) {
        return "'" + destination.name().replace("'", "'\\''") + "'";
    }

    /** A user's groups are known only at login. A role counts through those to whom it is assigned. */
    private static Stream<Subject> leastSubjectOf(String principal) {
        String name = principal.substring(principal.indexOf(':') + 1);
        if (principal.startsWith("role:")) {
            return Stream.empty();
        }
        return Stream.of(
                principal.startsWith("group:")
                        ? new Subject("*", Set.of(name), false)
                        : new Subject(principal.equals(AccessPolicy.ANONYMOUS) ? "" : name, Set.of(), false));
    }

    private static boolean reads(Permissions user, DestinationName destination) {
        return user.has(Right.CONSUME, destination) || user.has(Right.BROWSE, destination);
    }
}
