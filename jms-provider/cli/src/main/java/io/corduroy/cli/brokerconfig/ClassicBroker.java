package io.corduroy.cli.brokerconfig;

import io.corduroy.protocol.routing.VirtualQueue;
import java.util.Optional;
import java.util.stream.Stream;

/** Converts {@code activemq.xml}, apart from its policies and security. */
record ClassicBroker(SourceFiles sources, TargetConfig target) {

    void convert(ConfigItem root, ConfigItem broker) {
        root.tree().filter(item -> item.name.equals("beans")).forEach(beans -> {
            beans.at("beans");
            beans.children.forEach(this::propertyFiles);
        });
        target.set(broker, "gateway.name-syntax", "classic");
        broker.child("persistent").ifPresent(target::persistence);
        broker.child("populateJMSXUserID").ifPresent(flag -> target.set(flag, "login.populate-user-id", flag.value()));
        for (String kind : TargetConfig.KINDS) {
            for (ConfigItem destination : broker.at("destinations/" + kind)) {
                destination.child("name").ifPresent(name -> name.unnecessary("the name of a Spring bean"));
                for (String name : destination.take("physicalName", "").split(",", -1)) {
                    if (target.declare(destination, kind, name.strip()) && kind.equals("queue")) {
                        VirtualQueue.of(name.strip()).ifPresent(queue -> bind(destination, queue));
                    }
                }
            }
        }
        new ClassicPolicies(broker, target).convert();
        broker.at("persistenceAdapter/kahaDB").forEach(store -> store.unnecessary(Advice.STORE));
        broker.at("systemUsage/systemUsage/memoryUsage").forEach(memory -> {
            if (target.isInMemory()) {
                memory.unsupported("sends fail at node.memory instead of waiting at this limit");
            } else {
                memory.unnecessary(Advice.MEMORY);
            }
        });
        ConnectorConverter connectors = new ConnectorConverter(sources, target);
        Optional<ConfigItem> ssl = broker.child("sslContext").flatMap(outer -> outer.child("sslContext"));
        broker.at("transportConnectors/transportConnector").forEach(item -> connectors.addClassic(item, ssl));
        connectors.convert();
        if (target.settings.containsKey("tls.enabled")) {
            broker.at("sslContext");
        }
        new ClassicSecurity(sources, target).convert(broker);
        virtualDestinations(broker);
        defaults(broker);
    }

    private void defaults(ConfigItem broker) {
        if (broker.child("advisorySupport").isEmpty()) {
            broker.differsByDefault("advisorySupport", "advisory topics are refused; use the metrics or the HTTP API");
        }
        if (broker.child("schedulerSupport").isEmpty()) {
            broker.differsByDefault("schedulerSupport", Advice.DELAYS);
        }
        if (Stream.of("stomp", "amqp", "websocket").anyMatch(key -> target.settings.containsKey(key + ".address"))) {
            broker.differsByDefault(
                    "redelivery",
                    "max-deliveries and redelivery-delay also apply to AMQP and STOMP; a NACK makes a dead letter at once only with requeue:false");
        }
    }

    private void propertyFiles(ConfigItem bean) {
        if (!bean.name.equals("property-placeholder")
                && !bean.value("class", "").endsWith("PlaceholderConfigurer")) {
            return;
        }
        bean.unnecessary("placeholders are replaced by the conversion");
        bean.tree()
                .filter(item -> item.name.equals("prop"))
                .forEach(prop -> sources.placeholders.found.put(
                        prop.value("key", ""), prop.text.toString().strip()));
        Stream<ConfigItem> nested = bean.named("property").stream()
                .filter(property -> property.value("name", "").startsWith("location"))
                .flatMap(ConfigItem::tree)
                .filter(item -> item.name.equals("value"));
        for (ConfigItem location :
                Stream.concat(bean.named("location").stream(), nested).toList()) {
            for (String name : ConfigItem.list(location.text.toString())) {
                sources.find(name)
                        .ifPresentOrElse(
                                file -> {
                                    sources.placeholders.found.putAll(file.properties());
                                    location.converted("read " + file.path());
                                },
                                () -> sources.missing(location));
            }
        }
    }

    /** A declared consumer queue collects messages before its first consumer connects. */
    private void bind(ConfigItem origin, VirtualQueue queue) {
        target.declare(origin, "topic", queue.topic().name());
        target.definitions.add(
                origin,
                "subscriptions",
                "topic",
                queue.topic().name(),
                "subscription",
                queue.queue().name(),
                "client-id",
                VirtualQueue.CLIENT_ID,
                "shared",
                "true");
    }

    /** Interceptors replace Classic's default one, which serves virtual topics. */
    private void virtualDestinations(ConfigItem broker) {
        String path = "destinationInterceptors/virtualDestinationInterceptor/virtualDestinations/";
        boolean builtIn = false;
        for (ConfigItem topic : broker.at(path + "virtualTopic")) {
            String name = topic.take("name", ">");
            if (name.startsWith("VirtualTopic.")
                    && topic.take("prefix", "Consumer.*.").equals("Consumer.*.")
                    && !topic.isOn("selectorAware")) {
                topic.converted("virtual topics with these names are built in");
                builtIn |= name.equals("VirtualTopic.>");
            } else {
                topic.unsupported(
                        "only Consumer.*.VirtualTopic.> without selectorAware exists; rename it, or use \"corduroy topic bind\"");
            }
        }
        if (!builtIn && broker.child("destinationInterceptors").isPresent()) {
            broker.differsByDefault("useVirtualTopics", Advice.VIRTUAL_TOPICS);
        }
        broker.at(path + "compositeTopic").forEach(this::compositeTopic);
    }

    private void compositeTopic(ConfigItem composite) {
        String topic = composite.take("name", "");
        composite.converted("bindings");
        composite.at("forwardTo/queue").forEach(queue -> forward(queue, topic, queue.take("physicalName", ""), ""));
        for (ConfigItem filtered : composite.at("forwardTo/filteredDestination")) {
            forward(filtered, topic, filtered.take("queue", ""), filtered.take("selector", ""));
        }
        composite.at("forwardTo/topic").forEach(other -> forward(other, topic, "", ""));
        if (!composite.take("forwardOnly", "true").equalsIgnoreCase("false")) {
            composite.unsupported(
                    "unlike with forwardOnly, subscribers of the topic receive too; withhold consume on it to prevent that");
        }
    }

    private void forward(ConfigItem origin, String topic, String queue, String selector) {
        boolean exist = target.declared("topic").contains(topic)
                && target.declared("queue").contains(queue);
        if (queue.isEmpty() || queue.contains(",")) {
            origin.unsupported("a topic can feed only single queues; send to a composite destination instead");
        } else if (target.bind(origin, topic, queue, selector) && !exist && target.access.isEnforced()) {
            origin.unsupported(
                    "the topic and the queue exist from the start, so their first user needs no right to create them");
        }
    }
}
