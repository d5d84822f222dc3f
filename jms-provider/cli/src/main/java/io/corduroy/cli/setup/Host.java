package io.corduroy.cli.setup;

import io.corduroy.server.config.ConfigException;
import io.corduroy.server.text.Printable;
import java.util.Locale;
import java.util.regex.Pattern;
import org.bouncycastle.util.IPAddress;

/** The DNS name or IPv4 address by which clients and other nodes reach a node. It also names the node's folder. */
record Host(String name) {
    private static final String LABEL = "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?";
    private static final Pattern DNS_NAME = Pattern.compile("(?=.{1,253}$)(" + LABEL + "\\.)*(?![0-9]+$)" + LABEL);

    static Host parse(String typed) {
        Host host = new Host(typed.toLowerCase(Locale.ROOT));
        if (host.isAddress()
                ? host.name.equals("0.0.0.0")
                : !DNS_NAME.matcher(host.name).matches()) {
            throw new ConfigException(
                    "\"" + Printable.line(typed)
                            + "\" is not the DNS name or IPv4 address of a node; give each as an argument of its own, without a port");
        }
        return host;
    }

    boolean isAddress() {
        return IPAddress.isValidIPv4(name);
    }

    /** A machine often resolves its own name to loopback, so a named node listens on all interfaces. */
    String bound() {
        return isAddress() ? name : "0.0.0.0";
    }

    /** Whether a client accepts a certificate with this alternative name. */
    boolean isNamedBy(String alternative) {
        String other = alternative.toLowerCase(Locale.ROOT);
        return other.equals(name)
                || (!isAddress() && other.startsWith("*.") && other.equals(name.replaceFirst("^[^.]+", "*")));
    }

    @Override
    public String toString() {
        return name;
    }
}
