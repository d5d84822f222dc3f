package io.corduroy.endurance;

import io.corduroy.client.AdminConnection;
import io.corduroy.protocol.AdminVerb;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.HttpsURLConnection;

/** Deletes the scratch destinations and groups that are still there after a while, and reads the nodes' metrics. */
final class Operator implements Application {
    private static final long SCRATCH_LIFE_NS = TimeUnit.SECONDS.toNanos(30);

    private final SecuredCluster cluster;
    private final AdminConnection admin;
    private final Map<String, Long> firstSeenNs = new HashMap<>();

    Operator(SecuredCluster cluster) throws JMSException {
        this.cluster = cluster;
        admin = cluster.connectAsAdmin();
    }

    @Override
    public String name() {
        return "operator";
    }

    @Override
    public void round(int number) throws Exception {
        for (String queue : old(AdminVerb.QUEUE_LIST, "name")) {
            delete(AdminVerb.QUEUE_DELETE, Map.of("name", queue, "force", "true"));
        }
        for (String group : old(AdminVerb.GROUP_LIST, "group")) {
            delete(AdminVerb.GROUP_DELETE, Map.of("group", group));
        }
        for (String topic : old(AdminVerb.TOPIC_LIST, "name")) {
            delete(AdminVerb.TOPIC_DELETE, Map.of("name", topic, "force", "true"));
        }
        readMetrics(1 + number % SecuredCluster.NODES.size());
    }

    private List<String> old(AdminVerb list, String column) throws JMSException {
        long nowNs = System.nanoTime();
        return admin.administer(list, Map.of()).stream()
                .map(row -> Objects.requireNonNull(row.get(column)))
                .filter(name -> name.startsWith(SCRATCH))
                .filter(name -> nowNs - firstSeenNs.computeIfAbsent(name, absent -> nowNs) > SCRATCH_LIFE_NS)
                .toList();
    }

    /** The broker may have deleted it as idle, or a group may still have a member. The next round looks again. */
    private void delete(AdminVerb verb, Map<String, String> arguments) {
        try {
            admin.administer(verb, arguments);
        } catch (JMSException e) {
            System.out.println("not deleted: " + e);
        }
    }

    private void readMetrics(int node) throws IOException {
        URI page = URI.create("https://127.0.0.1:" + cluster.port("http", node) + "/metrics");
        HttpsURLConnection request = (HttpsURLConnection) page.toURL().openConnection(Proxy.NO_PROXY);
        request.setSSLSocketFactory(cluster.tls().getSocketFactory());
        byte[] login = (SecuredCluster.ADMIN + ":" + SecuredCluster.PASSWORD).getBytes(StandardCharsets.UTF_8);
        request.setRequestProperty(
                "Authorization", "Basic " + Base64.getEncoder().encodeToString(login));
        request.setReadTimeout(60_000);
        try (InputStream in = request.getInputStream()) {
            in.transferTo(OutputStream.nullOutputStream());
        }
    }

    @Override
    public void catchUp() {}

    @Override
    public void close() throws JMSException {
        admin.close();
    }
}
