package io.corduroy.server.link;

import io.corduroy.server.login.Authentication;
import io.corduroy.server.login.Authenticator;
import io.corduroy.server.login.Identity;
import io.corduroy.server.text.Printable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a node tells another about a gateway client that it has authenticated. It takes the place of the password in Hello,
 * on the peer port only, from cluster level 4. Each field is its length in UTF-16 units, a colon and its text:
 *
 * <pre>
 * clusterId  node  protocol  peer  lifetimeMs  user  { group }
 * </pre>
 *
 * @param node the node that is to receive it
 * @param peer the client's address
 * @param lifetimeMs how long the login stays valid; 0 if it does not expire
 */
public record ForwardedLogin(
        long clusterId, int node, String protocol, String peer, long lifetimeMs, Identity identity) {

    /** The text for Hello. */
    public String encode() {
        return Stream.concat(
                        Stream.of(
                                Long.toString(clusterId),
                                Integer.toString(node),
                                protocol,
                                peer,
                                Long.toString(lifetimeMs),
                                identity.user()),
                        identity.groups().stream())
                .map(field -> field.length() + ":" + field)
                .collect(Collectors.joining());
    }

    /** Empty if the text is malformed. */
    static Optional<ForwardedLogin> decode(String text) {
        try {
            List<String> fields = new ArrayList<>();
            int end = 0;
            while (end < text.length()) {
                int colon = text.indexOf(':', end);
                end = colon + 1 + Integer.parseInt(text, end, colon, 10);
                fields.add(text.substring(colon + 1, end));
            }
            return Optional.of(new ForwardedLogin(
                            Long.parseLong(fields.get(0)),
                            Integer.parseInt(fields.get(1)),
                            fields.get(2),
                            fields.get(3),
                            Long.parseLong(fields.get(4)),
                            new Identity(fields.get(5), Set.copyOf(fields.subList(6, fields.size())))))
                    .filter(login -> login.lifetimeMs >= 0 && login.protocol.matches("[a-z]{1,16}"));
        } catch (NumberFormatException | IndexOutOfBoundsException e) {
            return Optional.empty();
        }
    }

    GatewayClient client(String claimedUser) {
        Authentication result = new Authentication(Authenticator.Verdict.ACCEPTED, identity, lifetimeMs, "");
        return new GatewayClient(
                protocol, Printable.line(peer), claimedUser, () -> CompletableFuture.completedFuture(result));
    }
}
