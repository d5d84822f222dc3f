package io.corduroy.server.metrics;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.management.Attribute;
import javax.management.AttributeList;
import javax.management.AttributeNotFoundException;
import javax.management.DynamicMBean;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanInfo;
import javax.management.ReflectionException;
import org.jspecify.annotations.Nullable;

/** A read-only MBean whose attributes are metrics of the latest snapshot. */
record MetricsBean<S>(String description, List<Metric<S>> metrics, Supplier<Optional<S>> latest)
        implements DynamicMBean {

    @Override
    public Object getAttribute(String name) throws AttributeNotFoundException {
        return value(name).orElseThrow(() -> new AttributeNotFoundException(name));
    }

    private Optional<Long> value(String name) {
        return metrics.stream()
                .filter(known -> known.attributeName().equals(name))
                .findFirst()
                .map(metric -> latest.get()
                        .map(snapshot -> (long) metric.value().applyAsDouble(snapshot))
                        .orElse(0L));
    }

    @Override
    public AttributeList getAttributes(String[] names) {
        AttributeList values = new AttributeList();
        for (String name : names) { // JMX omits unknown attributes
            value(name).ifPresent(value -> values.add(new Attribute(name, value)));
        }
        return values;
    }

    @Override
    public void setAttribute(Attribute attribute) throws AttributeNotFoundException {
        throw new AttributeNotFoundException(attribute.getName() + " cannot be set");
    }

    @Override
    public AttributeList setAttributes(AttributeList attributes) {
        return new AttributeList(); // none was set
    }

    @Override
    public @Nullable Object invoke(String action, Object[] parameters, String[] signature) throws ReflectionException {
        throw new ReflectionException(new NoSuchMethodException(action));
    }

    @Override
    public MBeanInfo getMBeanInfo() {
        List<MBeanAttributeInfo> attributes = new ArrayList<>();
        for (Metric<S> metric : metrics) {
            attributes.add(
                    new MBeanAttributeInfo(metric.attributeName(), "long", metric.description(), true, false, false));
        }
        return new MBeanInfo(
                MetricsBean.class.getName(),
                description,
                attributes.toArray(MBeanAttributeInfo[]::new),
                null,
                null,
                null);
    }
}
