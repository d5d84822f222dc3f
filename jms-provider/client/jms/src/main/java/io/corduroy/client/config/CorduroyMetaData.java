package io.corduroy.client.config;

import jakarta.jms.ConnectionMetaData;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;

/** The provider metadata of a connection. */
public final class CorduroyMetaData implements ConnectionMetaData {

    private static final String UNKNOWN_VERSION = "0.0";
    private static final String VERSION = readVersion();

    private final List<String> jmsxProperties;

    /** These classes also exist with javax.jms instead of jakarta.jms, whose last version was 2.0. */
    private static final boolean IS_JAKARTA = ConnectionMetaData.class.getName().startsWith("jakarta");

    /**
     * Creates the metadata.
     *
     * @param filledIn the optional JMSX properties that the connection sets
     */
    public CorduroyMetaData(Collection<String> filledIn) {
        List<String> names = new ArrayList<>(List.of("JMSXGroupID", "JMSXGroupSeq", "JMSXDeliveryCount"));
        names.addAll(filledIn);
        jmsxProperties = List.copyOf(names);
    }

    /** The manifest is of no use on the module path, and is the application's in a merged jar. */
    private static String readVersion() {
        try (InputStream in = CorduroyMetaData.class.getResourceAsStream("version.txt")) {
            return in == null ? UNKNOWN_VERSION : new String(in.readAllBytes(), StandardCharsets.UTF_8).strip();
        } catch (IOException e) {
            return UNKNOWN_VERSION;
        }
    }

    public static String product() {
        return "Corduroy client " + VERSION;
    }

    private static int part(int index) {
        String[] parts = VERSION.split("[.-]", -1);
        return parts.length > index && parts[index].matches("\\d{1,6}") ? Integer.parseInt(parts[index]) : 0;
    }

    @Override
    public String getJMSVersion() {
        return getJMSMajorVersion() + "." + getJMSMinorVersion();
    }

    @Override
    public int getJMSMajorVersion() {
        return IS_JAKARTA ? 3 : 2;
    }

    @Override
    public int getJMSMinorVersion() {
        return IS_JAKARTA ? 1 : 0;
    }

    @Override
    public String getJMSProviderName() {
        return "Corduroy";
    }

    @Override
    public String getProviderVersion() {
        return VERSION;
    }

    @Override
    public int getProviderMajorVersion() {
        return part(0);
    }

    @Override
    public int getProviderMinorVersion() {
        return part(1);
    }

    @Override
    public Enumeration<String> getJMSXPropertyNames() {
        return Collections.enumeration(jmsxProperties);
    }
}
