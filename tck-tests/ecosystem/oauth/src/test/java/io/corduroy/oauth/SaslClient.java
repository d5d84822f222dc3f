package io.corduroy.oauth;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.SaslAuthenticateRequest;
import org.apache.kafka.common.requests.SaslHandshakeRequest;
import org.apache.kafka.common.requests.SaslHandshakeResponse;
import org.apache.kafka.common.security.oauthbearer.internals.OAuthBearerClientInitialResponse;

/** A Kafka connection that sends tokens which the real client would reject itself, at moments that a test chooses. */
final class SaslClient implements AutoCloseable {
    private final Socket socket;

    SaslClient(String address) throws IOException {
        socket = new Socket(
                InetAddress.getLoopbackAddress(), URI.create("//" + address).getPort());
        socket.setSoTimeout(120_000);
        socket.setTcpNoDelay(true);
    }

    Errors handshake(String mechanism) throws IOException {
        return ((SaslHandshakeResponse) call(
                        new SaslHandshakeRequest(new SaslHandshakeRequestData().setMechanism(mechanism), (short) 1)))
                .error();
    }

    SaslAuthenticateResponseData logIn(String token) throws IOException {
        return logIn("OAUTHBEARER", new OAuthBearerClientInitialResponse(token, null).toBytes());
    }

    SaslAuthenticateResponseData logIn(String mechanism, byte[] message) throws IOException {
        assertThat(handshake(mechanism)).isEqualTo(Errors.NONE);
        return (SaslAuthenticateResponseData)
                call(new SaslAuthenticateRequest(new SaslAuthenticateRequestData().setAuthBytes(message), (short) 2))
                        .data();
    }

    void awaitEnd() throws IOException {
        assertThat(socket.getInputStream().read()).isEqualTo(-1);
    }

    private AbstractResponse call(AbstractRequest request) throws IOException {
        RequestHeader header = new RequestHeader(request.apiKey(), request.version(), "test", 1);
        ByteBuffer bytes = request.serializeWithHeader(header);
        socket.getOutputStream()
                .write(ByteBuffer.allocate(4 + bytes.remaining())
                        .putInt(bytes.remaining())
                        .put(bytes)
                        .array());
        DataInputStream in = new DataInputStream(socket.getInputStream());
        return AbstractResponse.parseResponse(ByteBuffer.wrap(in.readNBytes(in.readInt())), header);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
