package io.corduroy.broker.access;

import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.DestinationName.Kind;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.admin.VerbSpec;
import io.corduroy.protocol.destination.SubscriptionAddress;
import io.corduroy.protocol.group.GroupView;
import io.corduroy.protocol.routing.Binding;
import io.corduroy.protocol.routing.VirtualQueue;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Checks the rights that an administrative verb declares, at every entry point. */
public final class VerbRules {
    private VerbRules() {}

    /** Why a request is denied; empty if it is permitted. */
    public static Optional<String> denial(Permissions user, AdminRequest request) {
        DestinationName subject = request.destination();
        Optional<String> denial = switch (request.spec().access()) {
            case OPEN, VISIBLE_ROWS -> Optional.empty();
            case DESCRIBE -> user.denialToSee(subject);
            case CREATE -> user.denial(Right.CREATE, subject);
            case MANAGE -> user.denial(Right.MANAGE, subject);
            case MANAGE_AND_FILL -> user.denial(Right.MANAGE, subject).or(() -> denialToFill(user, request));
            case MANAGE_OR_MONITOR -> user.has(Right.MONITOR) ? Optional.empty() : user.denial(Right.MANAGE, subject);
            case MONITOR -> user.denial(Right.MONITOR);
            case MONITOR_OR_RECOVER -> user.has(Right.RECOVER) ? Optional.empty() : user.denial(Right.MONITOR);
            case RECOVER -> user.denial(Right.RECOVER);
            case ADMIN -> user.denial(Right.ADMIN);
            // The server checks again, once it knows the members and offsets of the group.
            case DELETE_GROUP -> GroupRules.denialToDelete(user, group(request), GroupRules.Owner.SELF, "", List.of());
            case USE_GROUP ->
                GroupRules.denialToChange(
                                user,
                                request.text(AdminArgument.ONLY_TOPIC).stream().toList())
                        .or(() -> GroupRules.denialToUse(user, group(request), GroupRules.Owner.SELF, ""));
        };
        return denial.or(() -> user.denialOfTargets(request.settings()));
    }

    /**
     * Why a verb is denied whatever its other arguments are; empty if some may be permitted.
     *
     * @param subject the destination, subscription or group that it acts on, if it acts on an existing one
     */
    public static Optional<String> denialOfAny(Permissions user, AdminVerb verb, String subject) {
        Map<String, String> arguments = new LinkedHashMap<>();
        VerbSpec.of(verb).required().forEach(argument -> arguments.put(argument.key(), subject));
        AdminRequest request = new AdminRequest(verb, arguments);
        return switch (request.spec().access()) {
            case CREATE -> user.denial(Right.CREATE);
            case MANAGE_AND_FILL -> user.denial(Right.MANAGE, request.destination());
            default -> denial(user, request);
        };
    }

    private static Optional<String> denialToFill(Permissions user, AdminRequest request) {
        return switch (request.verb()) {
            case QUEUE_FORK -> {
                DestinationName fork = queue(request.required(AdminArgument.FORK_NAME));
                yield user.denial(Right.CREATE, fork).or(() -> user.denial(Right.SEND, fork));
            }
            case MESSAGE_MOVE -> denialToReach(user, request.required(AdminArgument.TO));
            // Unless it is restricted to one queue, a retry can reach any.
            case MESSAGE_RETRY ->
                request.text(AdminArgument.ONLY_TO)
                        .map(name -> denialToReach(user, name))
                        .orElseGet(() -> user.denial(Right.ADMIN));
            case TOPIC_BIND -> user.denial(Right.SEND, queue(request.required(AdminArgument.QUEUE)));
            case SUBSCRIPTION_CREATE ->
                denialToBind(user, request)
                        .or(() -> Binding.of(request).flatMap(binding -> user.denial(Right.SEND, binding.target())));
            default -> throw new IllegalStateException(request.verb() + " names no queue that it fills");
        };
    }

    /** A delivery to one subscription bypasses its selector and its limits, so the right to publish is not enough. */
    private static Optional<String> denialToReach(Permissions user, String target) {
        return SubscriptionAddress.parse(target)
                .map(address -> user.denial(Right.MANAGE, address.topicName()))
                .orElseGet(() -> user.denial(Right.SEND, queue(target)));
    }

    /** The request to run for a user: rows that will be hidden must not count toward its limit. */
    public static AdminRequest beforeFilter(Permissions user, AdminRequest request) {
        if (!isFiltered(user, request)) {
            return request;
        }
        Map<String, String> arguments = new LinkedHashMap<>(request.arguments());
        arguments.remove(AdminArgument.LIMIT.key());
        return new AdminRequest(request.verb(), arguments);
    }

    /** The rows that a user may see, of the result of {@link #beforeFilter}. */
    public static List<Map<String, String>> filter(
            Permissions user, AdminRequest request, List<Map<String, String>> rows) {
        if (!isFiltered(user, request)) {
            return rows;
        }
        Function<Map<String, String>, DestinationName> subject =
                subjectOf(request.verb()).orElseThrow();
        return rows.stream()
                .filter(row -> user.sees(subject.apply(row)))
                .sorted(Comparator.comparing(subject))
                .limit(request.limit())
                .toList();
    }

    /** Whether a user may see a row of a verb's result. */
    public static boolean isVisible(Permissions user, AdminVerb verb, Map<String, String> row) {
        return user.has(Right.MONITOR)
                || subjectOf(verb).map(subject -> user.sees(subject.apply(row))).orElse(true);
    }

    private static boolean isFiltered(Permissions user, AdminRequest request) {
        return !user.has(Right.MONITOR) && subjectOf(request.verb()).isPresent();
    }

    /** For a list that is filtered, the destination that a row describes. */
    private static Optional<Function<Map<String, String>, DestinationName>> subjectOf(AdminVerb verb) {
        return switch (verb) {
            case QUEUE_LIST -> Optional.of(row -> named(Kind.QUEUE, row, AdminColumn.NAME));
            case TOPIC_LIST, TOPIC_LAYOUT -> Optional.of(row -> named(Kind.TOPIC, row, AdminColumn.NAME));
            case SUBSCRIPTION_LIST, TOPIC_BINDINGS -> Optional.of(row -> named(Kind.TOPIC, row, AdminColumn.TOPIC));
            default -> Optional.empty();
        };
    }

    private static DestinationName named(Kind kind, Map<String, String> row, AdminColumn column) {
        return new DestinationName(kind, column.textIn(row));
    }

    private static GroupView group(AdminRequest request) {
        return GroupView.empty(request.required(AdminArgument.GROUP));
    }

    private static DestinationName queue(String name) {
        return new DestinationName(Kind.QUEUE, name);
    }

    /** The binding of a virtual topic fills a queue, so it needs the same right as when a consumer creates it. */
    private static Optional<String> denialToBind(Permissions user, AdminRequest request) {
        return request.text(AdminArgument.CLIENT_ID)
                .filter(VirtualQueue.CLIENT_ID::equals)
                .flatMap(id -> VirtualQueue.of(request.required(AdminArgument.SUBSCRIPTION)))
                .flatMap(bound -> user.denial(Right.CONSUME, bound.queue()));
    }
}
