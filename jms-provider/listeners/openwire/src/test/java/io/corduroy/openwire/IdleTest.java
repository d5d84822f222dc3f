package io.corduroy.openwire;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.server.EmbeddedBroker;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.util.Map;
import org.apache.activemq.command.WireFormatInfo;
import org.apache.activemq.openwire.OpenWireFormat;
import org.apache.activemq.openwire.OpenWireFormatFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IdleTest {

    @ParameterizedTest
    @CsvSource({"0,0", "5m,300000"})
    void theSettingIsOfferedToClients(String setting, long offeredMs) throws Exception {
        try (EmbeddedBroker broker = EmbeddedBroker.inMemory(
                        Map.of("openwire.address", "127.0.0.1:0", "openwire.idle-timeout", setting));
                Socket socket = new Socket(
                        InetAddress.getLoopbackAddress(),
                        URI.create("tcp://" + broker.openWireAddress().orElseThrow())
                                .getPort())) {
            OpenWireFormat format = (OpenWireFormat) new OpenWireFormatFactory().createWireFormat();
            format.marshal(format.getPreferedWireFormatInfo(), new DataOutputStream(socket.getOutputStream()));

            WireFormatInfo offer = (WireFormatInfo) format.unmarshal(new DataInputStream(socket.getInputStream()));

            assertThat(offer.getMaxInactivityDuration()).isEqualTo(offeredMs);
        }
    }
}
