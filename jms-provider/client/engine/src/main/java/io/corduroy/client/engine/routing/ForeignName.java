package io.corduroy.client.engine.routing;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.routing.TopicPattern;
import io.corduroy.protocol.routing.VirtualQueue;
import io.corduroy.protocol.value.InvalidArgumentException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A parsed name: {@code member[,member…][?options]} or {@code address::queue[?options]}. As in Classic, spaces
 * around the name and around each member do not count.
 *
 * @param written the whole name
 * @param members distinct, at least one; the queue part of {@code address::queue}
 * @param address empty unless the name has {@code ::}
 */
record ForeignName(
        DestinationName written,
        List<DestinationName> members,
        String address,
        NameOptions options,
        NameSyntax syntax) {
    /** Whether a name needs parsing. Called for every send. */
    static boolean isForeign(DestinationName destination) {
        String name = destination.name();
        if (name.trim().length() < name.length()) {
            return !destination.kind().isTemporary() && !StreamOptions.areIn(destination);
        }
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            if (c == ',' || c == '?' || c == ':' || c == '*' || c == '>' || c == '#') {
                return !destination.kind().isTemporary()
                        && !TopicPattern.isWildcardTopic(destination)
                        && !StreamOptions.areIn(destination)
                        && (name.contains(",")
                                || name.contains("?")
                                || name.contains("::")
                                || TopicPattern.hasWildcard(name)
                                || virtualQueue(destination).isPresent());
            }
        }
        return virtualQueue(destination).isPresent();
    }

    static Optional<VirtualQueue> virtualQueue(DestinationName name) {
        return name.kind() == DestinationName.Kind.QUEUE ? VirtualQueue.of(name.name()) : Optional.empty();
    }

    static ForeignName parse(DestinationName written, NameSyntax syntax) throws InvalidNameException {
        String[] parts = written.name().trim().split("\\?", 2);
        NameOptions options = NameOptions.parse(written, parts.length == 2 ? parts[1] : "");
        if (syntax != NameSyntax.CLASSIC && parts[0].contains("::")) {
            String[] qualified = parts[0].split("::", -1);
            if (qualified.length != 2 || qualified[0].isEmpty() || qualified[1].isEmpty() || parts[0].contains(",")) {
                throw NameProblems.unsupported(written, "expected a single address::queue");
            }
            return new ForeignName(
                    written, List.of(new DestinationName(written.kind(), qualified[1])), qualified[0], options, syntax);
        }
        Set<DestinationName> members = new LinkedHashSet<>();
        for (String member : parts[0].split(",", -1)) {
            if (!member.trim().isEmpty()) {
                members.add(member(written, member.trim()));
            }
        }
        if (members.isEmpty()) {
            throw NameProblems.unsupported(written, "it names no destination");
        }
        for (DestinationName member : members) {
            if (syntax == NameSyntax.CLASSIC
                    && hasHash(member)
                    && (isPattern(member, syntax) || virtualQueue(member).isPresent())) {
                throw hashInPattern(written);
            }
        }
        return new ForeignName(written, List.copyOf(members), "", options, syntax);
    }

    private static boolean hasHash(DestinationName name) {
        return ("." + name.name() + ".").contains(".#.");
    }

    /** The broker would read the word as a wildcard. */
    private static InvalidNameException hashInPattern(DestinationName written) {
        return NameProblems.unsupported(
                written, "a literal # cannot be a word of a pattern, a subscriber's list or a consumer queue");
    }

    private static DestinationName member(DestinationName written, String text) throws InvalidNameException {
        if (text.startsWith("temp-queue://") || text.startsWith("temp-topic://") || text.endsWith("://")) {
            throw NameProblems.unsupported(written, "a member is NAME, queue://NAME or topic://NAME");
        }
        boolean queue = text.startsWith("queue://") || (written.kind().isQueue() && !text.startsWith("topic://"));
        return queue ? NameText.queue(text) : NameText.topic(text);
    }

    static Optional<DestinationName> sourceOf(DestinationName name, NameSyntax syntax) {
        try {
            ForeignName parsed = parse(name, syntax);
            return Optional.of(parsed.address().isEmpty() ? parsed.source() : parsed.addressTopic());
        } catch (InvalidNameException e) {
            return Optional.empty(); // it can only be literal
        }
    }

    DestinationName first() {
        return members.get(0);
    }

    /** The one destination that a consumer reads: a wildcard topic for a pattern or a list of topics. */
    DestinationName source() throws InvalidNameException {
        if (members.stream()
                .anyMatch(member -> member.kind().isQueue() != written.kind().isQueue())) {
            throw NameProblems.unsupported(
                    written, "a consumer cannot mix queues and topics; create one consumer for each");
        }
        if (members.size() == 1 && !isPattern(first(), syntax)) {
            return first();
        }
        if (syntax == NameSyntax.CLASSIC && members.stream().anyMatch(ForeignName::hasHash)) {
            throw hashInPattern(written);
        }
        if (members.stream().anyMatch(member -> member.kind() != DestinationName.Kind.TOPIC)) {
            throw NameProblems.unsupported(
                    written,
                    "only permanent topics can be read with a wildcard or a list; create one consumer for each destination");
        }
        return wildcardTopic(
                members.stream().map(DestinationName::name).sorted().collect(Collectors.joining(",")));
    }

    /** The address as a topic. */
    DestinationName addressTopic() throws InvalidNameException {
        return TopicPattern.hasWildcard(address) ? wildcardTopic(address) : NameText.topic(address);
    }

    private DestinationName wildcardTopic(String pattern) throws InvalidNameException {
        try {
            return TopicPattern.parse(pattern).topic();
        } catch (InvalidArgumentException e) {
            throw NameProblems.unsupported(written, String.valueOf(e.getMessage()));
        }
    }

    /** {@code Consumer.A.VirtualTopic.>} is one queue, despite its wildcard. */
    static boolean isPattern(DestinationName name, NameSyntax syntax) {
        String text = syntax == NameSyntax.CLASSIC ? name.name().replace('#', '_') : name.name();
        return TopicPattern.hasWildcard(text) && virtualQueue(name).isEmpty();
    }
}
