package io.corduroy.amqp;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.gateway.GatewayCredentials;
import io.corduroy.gateway.LoginRequest;
import io.corduroy.protocol.value.ErrorCode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;
import org.apache.qpid.protonj2.buffer.ProtonBuffer;
import org.apache.qpid.protonj2.types.Binary;
import org.apache.qpid.protonj2.types.Symbol;
import org.apache.qpid.protonj2.types.security.SaslChallenge;
import org.apache.qpid.protonj2.types.security.SaslCode;
import org.apache.qpid.protonj2.types.security.SaslInit;
import org.apache.qpid.protonj2.types.security.SaslMechanisms;
import org.apache.qpid.protonj2.types.security.SaslOutcome;
import org.apache.qpid.protonj2.types.security.SaslResponse;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.jspecify.annotations.Nullable;

/** The mechanisms PLAIN, EXTERNAL and ANONYMOUS (5.3). */
final class SaslExchange {
    private final AmqpSocket socket;
    private final Consumer<GatewayCredentials> onAccepted;
    private boolean challenged;

    SaslExchange(AmqpSocket socket, Consumer<GatewayCredentials> onAccepted) {
        this.socket = socket;
        this.onAccepted = onAccepted;
    }

    private List<String> mechanisms() {
        return socket.link.peerCertificate().isPresent()
                ? List.of("PLAIN", "EXTERNAL", "ANONYMOUS")
                : List.of("PLAIN", "ANONYMOUS");
    }

    void start() {
        socket.write(new SaslMechanisms()
                .setSaslServerMechanisms(
                        mechanisms().stream().map(Symbol::valueOf).toArray(Symbol[]::new)));
    }

    void onFrame(Object frame) throws AmqpException {
        if (challenged && frame instanceof SaslResponse response) {
            checkPlain(textOf(response.getResponse()));
        } else if (challenged || !(frame instanceof SaslInit init)) {
            throw new AmqpException(
                    AmqpError.ILLEGAL_STATE, frame.getClass().getSimpleName() + " came within the SASL exchange");
        } else if (!mechanisms().contains(String.valueOf(init.getMechanism()))) {
            reject(Failure.refused(ErrorCode.AUTHENTICATION_FAILED, "the SASL mechanism is none of " + mechanisms()));
        } else if (!init.getMechanism().toString().equals("PLAIN")) {
            check("", "", this::accept, this::reject);
        } else if (textOf(init.getInitialResponse()).isEmpty()) {
            challenged = true;
            socket.write(new SaslChallenge().setChallenge(new Binary(new byte[0])));
        } else {
            checkPlain(textOf(init.getInitialResponse()));
        }
    }

    private static String textOf(@Nullable ProtonBuffer response) {
        return response == null ? "" : response.toString(StandardCharsets.UTF_8);
    }

    /** RFC 4616: the user to act as, the user and the password. */
    private void checkPlain(String response) {
        String[] parts = response.split("\0", 3);
        if (parts.length == 3 && (parts[0].isEmpty() || parts[0].equals(parts[1]))) {
            socket.link.raiseFrameLimit(); // the time of the check is not the client's
            check(parts[1], parts[2], this::accept, this::reject);
        } else {
            reject(Failure.refused(
                    ErrorCode.AUTHENTICATION_FAILED,
                    "the PLAIN response is malformed, or asks to act as another user"));
        }
    }

    /** A client that needs SASL gets that layer's header instead of its own (2.2). */
    void skip(Consumer<GatewayCredentials> onAllowed) {
        check("", "", onAllowed, failure -> {
            socket.writeHeader(AmqpSocket.SASL_HEADER);
            socket.refuse(failure.code(), failure.text());
        });
    }

    private void accept(GatewayCredentials credentials) {
        socket.write(new SaslOutcome().setCode(SaslCode.OK));
        onAccepted.accept(credentials);
    }

    /** The login needs the container ID, which comes later. Wrong credentials log in at once, to be audited even if the client has left. */
    private void check(String user, String password, Consumer<GatewayCredentials> onRight, Consumer<Failure> onWrong) {
        GatewayCredentials credentials = new GatewayCredentials(socket.gateway, socket.link, user, password);
        Completion<Boolean> checked = socket.holding(Completion.of(
                accepted -> {
                    if (accepted) {
                        onRight.accept(credentials);
                    }
                },
                onWrong));
        credentials.check(accepted -> {
            if (!accepted) {
                socket.logIn(
                        new LoginRequest(credentials, "", "AMQP"),
                        Completion.of(connection -> onWrong.accept(Failure.closed()), onWrong));
            }
            checked.onDone(accepted);
        });
    }

    private void reject(Failure failure) {
        socket.write(new SaslOutcome()
                .setCode(failure.code() == ErrorCode.AUTHENTICATION_FAILED ? SaslCode.AUTH : SaslCode.SYS_TEMP));
        socket.refuse(failure.code(), failure.text());
    }
}
