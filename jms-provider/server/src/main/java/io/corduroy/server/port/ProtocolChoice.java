package io.corduroy.server.port;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.corduroy.server.config.Settings;
import io.corduroy.transport.ForeignProtocols;
import io.corduroy.transport.PortProtocol;
import io.corduroy.transport.SharedPort;
import io.corduroy.transport.codec.MalformedFrameException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Chooses among the protocols of a shared port, each named by its address setting. Any thread. */
public final class ProtocolChoice implements SharedPort.Chooser {
    /**
     * The first two have a frame length and a type before their magic number, and a client's second socket has only those. No input
     * matches two.
     */
    private static final Map<String, Pattern> BEGINNINGS = Map.of(
            Settings.LISTEN_ADDRESS.key(),
            Pattern.compile("(?s)\\x00.{4}CDRY|\\x00{3}\\x12\\x85"),
            ListenerProtocol.OPENWIRE.setting(),
            Pattern.compile("(?s)\\x00.{4}ActiveMQ"),
            ListenerProtocol.AMQP.setting(),
            Pattern.compile("AMQP"),
            ListenerProtocol.STOMP.setting(),
            Pattern.compile("CONNECT|STOMP|\r?\n"),
            ListenerProtocol.ARTEMIS.setting(),
            Pattern.compile("ARTEMIS"),
            ListenerProtocol.WEBSOCKET.setting(),
            Pattern.compile("GET "));

    private final List<String> settings;
    private final Map<String, PortProtocol<?>> opened;

    /** @param opened the node's protocols, which the native one joins last */
    public ProtocolChoice(List<String> settings, Map<String, PortProtocol<?>> opened) {
        this.settings = settings;
        this.opened = opened;
    }

    @Override
    public Optional<PortProtocol<?>> choose(byte[] first) throws MalformedFrameException {
        String text = new String(first, ISO_8859_1);
        boolean needsMore = first.length < Integer.BYTES;
        for (Map.Entry<String, Pattern> each : BEGINNINGS.entrySet()) {
            Matcher beginning = each.getValue().matcher(text);
            if (beginning.lookingAt()) {
                return Optional.of(protocolOf(each.getKey()));
            }
            needsMore |= beginning.hitEnd();
        }
        if (needsMore) {
            return Optional.empty();
        }
        throw new MalformedFrameException(
                ForeignProtocols.describe(ByteBuffer.wrap(first).getInt(), served()));
    }

    private PortProtocol<?> protocolOf(String setting) throws MalformedFrameException {
        if (!settings.contains(setting)) {
            throw new MalformedFrameException("the client needs " + setting + ", but " + served());
        }
        PortProtocol<?> protocol = opened.get(setting);
        if (protocol == null) {
            throw new MalformedFrameException("the node does not serve " + setting + " yet");
        }
        return protocol;
    }

    private String served() {
        return "this is the port of " + String.join(", ", settings);
    }
}
