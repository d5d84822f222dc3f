package io.corduroy.client.url;

import java.util.List;

/**
 * An option of a broker URL. The manual's reference is generated from {@link #all()}.
 *
 * @param name as written in the URL; case-sensitive
 * @param defaultValue empty if the option is unset by default
 * @param description plain text for users
 */
public record UrlOption(String name, String defaultValue, String description) {

    private static final List<UrlOption> ALL = List.of(
            new UrlOption("user", "", "User name to authenticate with. Empty connects anonymously."),
            new UrlOption("password", "", "Password of the user, or an access token."),
            new UrlOption("clientID", "", "JMS client ID. Only one connection at a time can use it."),
            new UrlOption("connectTimeoutMs", "5000", "Timeout for connecting to one address, in milliseconds."),
            new UrlOption(
                    "connectAttempts",
                    "1",
                    "How many times the first connect tries the list of addresses; -1 is unlimited."),
            new UrlOption(
                    "reconnectTimeoutMs",
                    "60000",
                    "How long the client tries to reconnect, in milliseconds; 0 disables, -1 is unlimited. "
                            + "Calls block meanwhile."),
            new UrlOption(
                    "reconnectSendTimeoutMs",
                    "-1",
                    "How long a send that starts during a reconnect waits, in milliseconds; -1 is unlimited. "
                            + "On timeout the message is not sent and the connection stays open."),
            new UrlOption(
                    "sendTimeoutMs",
                    "0",
                    "How long a send waits for room or for its confirmation, and a commit at a limit, in milliseconds; 0 is unlimited."
                            + " The exception says whether the message may still be delivered."),
            new UrlOption(
                    "heartbeatMs",
                    "10000",
                    "Longest interval of the client's heartbeats on an idle connection, in milliseconds: 100 to 3600000. The server's interval is used if it is shorter."),
            new UrlOption(
                    "closeTimeoutMs",
                    "10000",
                    "How long close waits for the broker, in milliseconds. It starts again while sends are getting through."),
            new UrlOption(
                    "prefetch",
                    "1024",
                    "Maximum number of messages buffered per consumer. With 0, each receive fetches one. A consumer of a queue or stream with several"
                            + " partitions can buffer up to twice as many, plus one for each partition. Readers of a stream ignore this option."),
            new UrlOption("prefetchBytes", "4194304", "Approximate maximum number of bytes buffered per consumer."),
            new UrlOption("sendWindow", "8192", "Maximum number of unconfirmed sends per session, up to 8192."),
            new UrlOption("sendWindowBytes", "8388608", "Maximum number of unconfirmed bytes per session."),
            new UrlOption(
                    "sendSync",
                    "false",
                    "Whether a NON_PERSISTENT send outside a transaction waits for the broker, so that it throws every rejection."),
            new UrlOption("ackSync", "false", "Whether AUTO_ACKNOWLEDGE waits until each acknowledgment is durable."),
            new UrlOption(
                    "clientAckSync",
                    "true",
                    "Whether acknowledge() waits until the acknowledgment is durable. With false it has the guarantee of AUTO_ACKNOWLEDGE."),
            new UrlOption(
                    "exclusive",
                    "false",
                    "Whether queue consumers are exclusive: one is active and the others stand by."),
            new UrlOption(
                    "maxDeliveries",
                    "",
                    "Deliveries before a message is dead-lettered; -1 is unlimited. Overrides the "
                            + "destination's setting."),
            new UrlOption(
                    "redeliveryDelayMs",
                    "",
                    "Delay before the first redelivery, in milliseconds. Overrides the destination's setting."),
            new UrlOption(
                    "redeliveryBackoff",
                    "",
                    "Multiplier of the delay for each further redelivery, 1 to 100. Overrides the "
                            + "destination's setting."),
            new UrlOption(
                    "redeliveryMaxDelayMs",
                    "",
                    "Maximum redelivery delay, in milliseconds. Overrides the destination's setting."),
            new UrlOption(
                    "redeliveryBlocking",
                    "",
                    "true: a consumer gets no later message during a redelivery delay, which keeps the order. Overrides the destination's setting."),
            new UrlOption("deadLetterQueue", "", "Name of the dead-letter queue. Overrides the destination's setting."),
            new UrlOption(
                    "deserialization",
                    "",
                    "Additional classes allowed in an ObjectMessage: JDK serial filter patterns, separated by"
                            + " commas or semicolons."),
            new UrlOption(
                    "strictPropertyNames",
                    "true",
                    "Whether property names must be selector identifiers. Set it to false for names such as "
                            + "content-type. With a URL that may be Classic's, the default is false."),
            new UrlOption(
                    "routing",
                    "true",
                    "Whether wildcards, virtual topics, composite destinations, address::queue and options in destination "
                            + "names are interpreted. With false, such names are literal."),
            new UrlOption(
                    "largeMessageBytes",
                    "10485760",
                    "A received BytesMessage body above this size is kept in a temporary file."),
            new UrlOption(
                    "compression", "none", "Compression of sent bodies: none, lz4 or zstd. Consumers need no setting."),
            new UrlOption("compressionMinBytes", "1024", "Minimum size of a body to compress."),
            new UrlOption(
                    "jmsxProperties",
                    "",
                    "Optional JMSX properties that the client sets: comma-separated names, or all."),
            new UrlOption(
                    "sharedLink",
                    "false",
                    "Whether connections with the same URL, options, user and client ID are one client to the "
                            + "broker."),
            new UrlOption(
                    "multiplex",
                    "true",
                    "Whether a factory's connections share TCP sockets. It has no effect with a client "
                            + "certificate, or with a reconnectTimeoutMs from 0 to 4999."),
            new UrlOption(
                    "reportMissedMessages",
                    "true",
                    "Whether the ExceptionListener is called when a non-durable subscriber or a "
                            + "temporary queue may have missed messages in a reconnect."),
            new UrlOption(
                    "keepJvmAlive",
                    "false",
                    "Whether an open connection keeps the JVM running, for programs that only have message "
                            + "listeners."),
            new UrlOption(
                    "tls.trustStore",
                    "",
                    "PKCS12 or JKS file of trusted certificates. The default is the system property "
                            + "org.apache.activemq.ssl.trustStore, or else the JVM's trust store."),
            new UrlOption("tls.trustStorePassword", "", "Password of the trust store."),
            new UrlOption("tls.trustedCertificates", "", "PEM file of trusted certificates, instead of a trust store."),
            new UrlOption(
                    "tls.keyStore",
                    "",
                    "PKCS12 or JKS file with the client certificate and key. The default is the system "
                            + "property org.apache.activemq.ssl.keyStore, or else javax.net.ssl.keyStore."),
            new UrlOption("tls.keyStorePassword", "", "Password of the key store and its key."),
            new UrlOption(
                    "tls.certificates", "", "PEM file with the client certificate chain, instead of a key store."),
            new UrlOption("tls.privateKey", "", "PEM file with the private key for tls.certificates."),
            new UrlOption("tls.verifyHostName", "true", "Whether the server certificate must match the host name."),
            new UrlOption(
                    "oauth.tokenUrl", "", "The OAuth provider's token endpoint, for the client credentials grant."),
            new UrlOption("oauth.clientId", "", "Client ID at the OAuth provider."),
            new UrlOption("oauth.clientSecret", "", "Client secret at the OAuth provider."),
            new UrlOption("oauth.clientSecretFile", "", "File with the client secret, read for each token."),
            new UrlOption(
                    "oauth.clientAuth", "basic", "How the secret is sent: basic (HTTP Basic) or post (in the form)."),
            new UrlOption("oauth.scope", "", "Scopes to request, separated by spaces."),
            new UrlOption("oauth.audience", "", "Audience to request, for providers that take this parameter."),
            new UrlOption(
                    "oauth.trustedCertificates",
                    "",
                    "PEM file of the CAs for oauth.tokenUrl. The default is the JVM's trust store."),
            new UrlOption("oauth.tokenFile", "", "File with an access token that another process renews."),
            new UrlOption("oauth.tokenProvider", "", "Name of a class that implements CorduroyTokenProvider."));

    /** Returns every option, grouped by topic. */
    public static List<UrlOption> all() {
        return ALL;
    }

    static boolean exists(String name) {
        return ALL.stream().anyMatch(option -> option.name.equals(name));
    }
}
