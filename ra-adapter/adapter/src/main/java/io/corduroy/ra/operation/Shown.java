package io.corduroy.ra.operation;

import java.lang.management.ManagementFactory;
import javax.management.InstanceAlreadyExistsException;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An MXBean registration. It must be closed, or JMX leaks the class loader. */
public final class Shown implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Shown.class);

    private final @Nullable ObjectName name;

    private Shown(@Nullable ObjectName name) {
        this.name = name;
    }

    /**
     * Registers an MXBean as {@code io.corduroy:type=…,name="…"}, adding {@code ,number=2} and so on if the name is
     * taken. A failure is only logged.
     */
    public static Shown as(String type, String name, Object bean) {
        String keys = "io.corduroy:type=" + type + ",name=" + ObjectName.quote(name);
        try {
            return new Shown(register(keys, bean));
        } catch (JMException | SecurityException e) {
            LOG.warn("an MBean could not be registered: {}", keys, e);
            return new Shown(null);
        }
    }

    private static ObjectName register(String keys, Object bean) throws JMException {
        for (int number = 1; ; number++) {
            ObjectName name = new ObjectName(number == 1 ? keys : keys + ",number=" + number);
            try {
                server().registerMBean(bean, name);
                return name;
            } catch (InstanceAlreadyExistsException e) {
                LOG.debug("MBean name is in use: {}", name);
            }
        }
    }

    private static MBeanServer server() {
        return ManagementFactory.getPlatformMBeanServer();
    }

    @Override
    public void close() {
        if (name == null) {
            return;
        }
        try {
            server().unregisterMBean(name);
        } catch (JMException e) {
            LOG.debug("MBean was already unregistered: {}", name, e);
        }
    }
}
