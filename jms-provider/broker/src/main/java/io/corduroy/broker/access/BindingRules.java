package io.corduroy.broker.access;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.WireFeature;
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
    public static Optional<String> refusalOfSend(
            AccessPolicy policy, Permissions binder, int protocolVersion, VirtualQueue binding) {
        if (!policy.enforced() || (!WireFeature.BINDING_PURPOSE.isIn(protocolVersion) && onlyReads(binder, binding))) {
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
                        + " has a reader who may not read its topic, so a sender or a client of release 4 or older"
                        + " cannot bind it; to allow that reader, run: corduroy subscription create "
                        + quoted(binding.topic()) + " " + quoted(binding.queue()) + " --shared --client-id "
                        + VirtualQueue.CLIENT_ID)
                : Optional.empty();
    }

    /** For a shell, because any requester can choose the name. */
    private static String quoted(DestinationName destination) {
        return "'" + destination.name().replace("'", "'\\''") + "'";
    }

    /** An older client binds alike to consume and to send. This one cannot send there, and is no reader of every consumer queue. */
    private static boolean onlyReads(Permissions binder, VirtualQueue binding) {
        String name = binding.queue().name();
        String ofAnyConsumer = VirtualQueue.QUEUE_PREFIX
                + '\uFFFF'
                + name.substring(name.indexOf('.', VirtualQueue.QUEUE_PREFIX.length()));
        return !binder.has(Right.SEND, binding.queue())
                && !binder.has(Right.CONSUME, new DestinationName(DestinationName.Kind.QUEUE, ofAnyConsumer));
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
