package io.corduroy.ra.operation;

/** A started resource adapter: {@code io.corduroy:type=ResourceAdapter,name="corduroy://localhost:9750"}. */
public interface ResourceAdapterMXBean {
    /** The default broker URL. */
    String getBroker();

    /** The version of the provider. */
    String getVersion();

    /** How many message-driven beans are active. */
    int getBeansActive();
}
