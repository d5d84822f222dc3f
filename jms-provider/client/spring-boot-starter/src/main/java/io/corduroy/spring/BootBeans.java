package io.corduroy.spring;

import java.util.List;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;

/** Refuses beans that only Boot's Artemis and ActiveMQ auto-configurations read, since those back off for Corduroy. */
final class BootBeans {

    private static final String CONNECTION = "set corduroy.url, corduroy.user and corduroy.password";
    private static final String BROKER = "set corduroy.embedded.settings.*";
    private static final String OPTIONS = "set corduroy.options.*";

    private record Unread(String vendor, String type, String alternative) {}

    private static final List<Unread> UNREAD = List.of(
            new Unread("artemis", "ArtemisConnectionDetails", CONNECTION),
            new Unread("artemis", "ArtemisConfigurationCustomizer", BROKER),
            new Unread("activemq", "ActiveMQConnectionDetails", CONNECTION),
            new Unread("activemq", "ActiveMQConnectionFactoryCustomizer", OPTIONS));

    private BootBeans() {}

    static void requireNone(ApplicationContext context) {
        for (Unread unread : UNREAD) {
            for (String boot3Or4 :
                    List.of("autoconfigure.jms." + unread.vendor(), unread.vendor() + ".autoconfigure")) {
                String type = "org.springframework.boot." + boot3Or4 + "." + unread.type();
                if (ClassUtils.isPresent(type, context.getClassLoader())) {
                    String[] beans = context.getBeanNamesForType(
                            ClassUtils.resolveClassName(type, context.getClassLoader()), true, false);
                    if (beans.length > 0) {
                        throw new IllegalStateException("the " + unread.type() + " bean \"" + beans[0]
                                + "\" does not configure Corduroy; remove it and " + unread.alternative());
                    }
                }
            }
        }
    }
}
