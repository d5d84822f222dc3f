package io.corduroy.tck.container;

import com.sun.ts.lib.harness.RemoteStatus;
import com.sun.ts.lib.harness.Status;
import com.sun.ts.tests.common.vehicle.ejb.EJBVehicleRemote;
import io.corduroy.tck.container.TestClass.Vehicle;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Properties;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.exporter.ZipExporter;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** Calls tests in the servlet, JSP and EJB vehicles. */
final class ServerVehicles implements AutoCloseable {

    private static final String RELAY = "/relay/relay.jsp";

    private final GlassFish server;
    /** Code in the server connects here before each test, although it logs to the server's log. */
    private final ServerSocket logSink;

    ServerVehicles(GlassFish server, Path work) throws IOException, InterruptedException {
        this.server = server;
        Path war = work.resolve("relay.war");
        ShrinkWrap.create(WebArchive.class)
                .addClass(EJBVehicleRemote.class)
                .addAsWebResource(ServerVehicles.class.getResource("relay.jsp"), "relay.jsp")
                .as(ZipExporter.class)
                .exportTo(war.toFile());
        server.run("deploy " + war);
        URI.create(server.url(RELAY)).toURL().openStream().close();
        logSink = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        Thread drain = new Thread(this::drain, "log sink");
        drain.setDaemon(true);
        drain.start();
    }

    /** The TCK closes each connection before it opens the next. */
    private void drain() {
        while (!logSink.isClosed()) {
            try (Socket socket = logSink.accept()) {
                socket.getInputStream().transferTo(OutputStream.nullOutputStream());
            } catch (IOException e) {
                // the server or the harness has ended
            }
        }
    }

    int logPort() {
        return logSink.getLocalPort();
    }

    /** Returns the failure, which is empty if the test passed. */
    @SuppressWarnings("BanSerializableRead") // the protocol of the TCK's servlet, in a server that this harness started
    String run(Vehicle vehicle, Shard shard, Properties properties, Duration patience) throws IOException {
        String context = "/" + shard.own(Application.VEHICLE_CONTEXT);
        String path = switch (vehicle) {
            case SERVLET -> context + "/servlet_vehicle";
            case JSP -> context + "/jsp_vehicle.jsp";
            default -> RELAY + "?" + shard.own(Application.VEHICLE_BEAN);
        };
        URLConnection connection = URI.create(server.url(path)).toURL().openConnection();
        connection.setDoOutput(true);
        connection.setReadTimeout((int) patience.toMillis());
        connection.setRequestProperty("Content-Type", "application/x-java-serialized-object");
        try (ObjectOutputStream request = new ObjectOutputStream(connection.getOutputStream())) {
            request.writeObject(properties);
            request.writeObject(new String[0]);
        }
        try (InputStream response = connection.getInputStream()) {
            Status status = vehicle == Vehicle.SERVLET
                    ? ((RemoteStatus) new ObjectInputStream(response).readObject()).toStatus()
                    : statusIn(response);
            return status.isPassed() ? "" : status.toString();
        } catch (ClassNotFoundException e) {
            throw new IOException("unexpected response of " + path, e);
        }
    }

    private static Status statusIn(InputStream response) throws IOException {
        Properties fields = new Properties();
        fields.load(response);
        String type = fields.getProperty("type", String.valueOf(Status.ERROR));
        return new Status(Integer.parseInt(type.strip()), fields.getProperty("reason", "no status in the response"));
    }

    @Override
    public void close() throws IOException {
        logSink.close();
    }
}
