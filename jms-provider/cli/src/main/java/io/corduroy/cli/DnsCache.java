package io.corduroy.cli;

import java.security.Security;

/** Nodes move to new addresses, and the JVM would keep an old one for 30 s, and a missing one for 10 s. */
final class DnsCache {
    private static final String SECONDS = "2";
    private static final String MISSING_RECORD_TTL = "networkaddress.cache.negative.ttl";

    private DnsCache() {}

    /** Call before the first lookup. What the user has set stays. */
    static void shorten() {
        System.getProperties().putIfAbsent("sun.net.inetaddr.ttl", SECONDS);
        // The JDK's own java.security has this value, which would override the system property.
        if ("10".equals(Security.getProperty(MISSING_RECORD_TTL))) {
            Security.setProperty(MISSING_RECORD_TTL, System.getProperty("sun.net.inetaddr.negative.ttl", SECONDS));
        }
    }
}
