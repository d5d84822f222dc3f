package io.corduroy.protocol.admin;

import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.destination.QueueTemplates;
import io.corduroy.protocol.destination.SubscriptionAddress;
import io.corduroy.protocol.value.InvalidArgumentException;
import io.corduroy.protocol.value.NearestName;
import io.corduroy.protocol.value.SettingText;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * An administrative command with validated arguments, created by {@link #parse}.
 *
 * @param verb the operation
 * @param arguments the values by name
 */
public record AdminRequest(AdminVerb verb, Map<String, String> arguments) {

    /**
     * An extra argument of a deletion that a client sends to a partition: the name means a
     * temporary destination of that client, and nothing else.
     */
    public static final String OWN_TEMPORARY = "own-temporary";

    /** An extra argument of a move or retry that the server sends to a partition: the inbox of the target subscription. */
    public static final String INBOX = "inbox";

    /** Copies the map, keeping its order. */
    public AdminRequest {
        arguments = Collections.unmodifiableMap(new LinkedHashMap<>(arguments));
    }

    /**
     * Validates the arguments of a command.
     *
     * @throws InvalidArgumentException if one is missing, unknown or out of range; suggests the nearest name
     */
    public static AdminRequest parse(AdminVerb verb, Map<String, String> arguments) throws InvalidArgumentException {
        VerbSpec.of(verb).check(verb.key(), arguments);
        return new AdminRequest(verb, arguments);
    }

    /** The same for a verb by its key, which may be unknown. */
    public static AdminRequest parse(String key, Map<String, String> arguments) throws InvalidArgumentException {
        Optional<AdminVerb> verb = AdminVerb.find(key);
        if (verb.isEmpty()) {
            List<String> known =
                    Stream.of(AdminVerb.values()).map(AdminVerb::key).toList();
            throw new InvalidArgumentException(
                    "administrative command \"" + key + "\" is not known" + NearestName.hint(key, known));
        }
        return parse(verb.get(), arguments);
    }

    /** The request for the counts of a queue, or of the subscription that the name stands for. */
    public static AdminRequest statOf(String name) {
        return SubscriptionAddress.parse(name)
                .map(address -> new AdminRequest(
                        AdminVerb.SUBSCRIPTION_STAT,
                        new TreeMap<>(Map.of(
                                AdminArgument.TOPIC.key(), address.topic(),
                                AdminArgument.CLIENT_ID.key(), address.clientId(),
                                AdminArgument.SUBSCRIPTION.key(), address.name()))))
                .orElseGet(() -> new AdminRequest(AdminVerb.QUEUE_STAT, Map.of(AdminArgument.NAME.key(), name)));
    }

    /** The declaration of the verb. */
    public VerbSpec spec() {
        return VerbSpec.of(verb);
    }

    /** Whether it only reads what a node knows by itself, so that a node without a quorum responds to it. */
    public boolean needsNoQuorum() {
        VerbSpec spec = spec();
        return verb.isReadOnly()
                && (spec.isOfCluster()
                        || spec.isOfAccessRules()
                        || spec.isOfUsers()
                        || verb == AdminVerb.NODE_LOG_LEVELS);
    }

    /** The value of an argument, if it was given. */
    public Optional<String> text(AdminArgument argument) {
        return Optional.ofNullable(arguments.get(argument.key()));
    }

    /**
     * The value of an argument that the verb requires.
     *
     * @throws IllegalStateException if the verb does not require it
     */
    public String required(AdminArgument argument) {
        return text(argument)
                .orElseThrow(() -> new IllegalStateException(verb.key() + " does not require " + argument.key()));
    }

    /** Whether a flag is set; false if it was not given. */
    public boolean flag(AdminArgument argument) {
        return text(argument).map("true"::equals).orElse(false);
    }

    /** The value of an argument that is a count. */
    public OptionalLong count(AdminArgument argument) {
        return text(argument).map(SettingText::parseNumber).orElseGet(OptionalLong::empty);
    }

    /** The most rows or messages that the request covers. */
    public long limit() {
        return count(AdminArgument.LIMIT).orElse(Long.MAX_VALUE);
    }

    /** The value of an argument that is a duration. */
    public OptionalLong durationMs(AdminArgument argument) {
        return text(argument).map(SettingText::parseDurationMs).orElseGet(OptionalLong::empty);
    }

    /** The arguments that are destination settings, for {@link io.corduroy.protocol.destination.DestinationSettings#with}. */
    public Map<String, String> settings() {
        Map<String, String> settings = new LinkedHashMap<>(arguments);
        settings.keySet().retainAll(spec().takesSettings() ? DestinationSetting.keys() : List.of());
        if (!settings.isEmpty() && text(AdminArgument.NAME).isPresent()) {
            QueueTemplates.expand(destination(), settings, List.of());
        }
        return settings;
    }

    /** Whether it sets the number of partitions or their layout. */
    public boolean namesLayout() {
        return arguments.containsKey(DestinationSetting.PARTITIONS.key())
                || arguments.containsKey(DestinationSetting.LAYOUT.key());
    }

    /** The arguments for a log, with secrets masked. */
    public String describeArguments() {
        Map<String, String> shown = new LinkedHashMap<>(arguments);
        spec().optional().stream()
                .filter(AdminArgument::isSecret)
                .forEach(secret -> shown.replace(secret.key(), "***"));
        return shown.toString();
    }

    @Override
    public String toString() {
        return "AdminRequest[verb=" + verb + ", arguments=" + describeArguments() + "]";
    }

    /** The request for the counts of the queue, subscription or topic that the verb acts on. */
    public AdminRequest stat() {
        return subscription()
                .map(address -> statOf(address.toString()))
                .orElseGet(() -> new AdminRequest(
                        spec().isOfOneQueue() ? AdminVerb.QUEUE_STAT : AdminVerb.TOPIC_STAT,
                        Map.of(AdminArgument.NAME.key(), destination().name())));
    }

    /** The subscription that an argument names in place of a queue. */
    public Optional<SubscriptionAddress> subscriptionIn(AdminArgument argument) {
        return spec().takesSubscription() ? text(argument).flatMap(SubscriptionAddress::parse) : Optional.empty();
    }

    /** The subscription that the verb acts on in place of a queue. */
    public Optional<SubscriptionAddress> subscription() {
        return spec().destinationArgument().flatMap(this::subscriptionIn);
    }

    /** The queue or topic that the verb acts on, or the topic of its {@link #subscription}. The name is empty if there is no single one. */
    public DestinationName destination() {
        return subscription()
                .map(SubscriptionAddress::topicName)
                .orElseGet(() -> new DestinationName(
                        spec().isOfOneQueue() ? DestinationName.Kind.QUEUE : DestinationName.Kind.TOPIC,
                        spec().destinationArgument().map(this::required).orElse("")));
    }
}
